import type { Cluster } from './cluster.js';
import type { Server } from './server.js';
import { type Action, react } from './step.js';

/**
 * Whether the cluster's broken rule makes a difference in this action, which means that a correct
 * server in the same state would react differently.
 */
export function breaksRule(cluster: Cluster, server: Server, action: Action): boolean {
  if (cluster.broken === undefined) return false;
  const actual = react(cluster, server, action);
  const correct = react({ ...cluster, broken: undefined }, server, action);
  return !isSameData([actual.server, actual.sent], [correct.server, correct.sent]);
}

/** Compares plain data. This is fast because both states share the parts that did not change. */
function isSameData(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!(a instanceof Object && b instanceof Object)) return false;
  const keys = Object.keys({ ...a, ...b });
  return keys.every((key) => isSameData(Reflect.get(a, key), Reflect.get(b, key)));
}
