import { formatValue } from '../protocol/command.js';
import { type Instance, startOf } from '../protocol/instance.js';
import type { PaxosMessage } from '../protocol/message.js';
import type { Action } from '../protocol/step.js';

/**
 * Builds the JSON for a story (a scripted Multi-Paxos scenario) that takes these actions from the
 * instance's initial state.
 */
export function storyOf(instance: Instance, actions: readonly Action[], title: string): object {
  const { servers, leaders, slots, fill, broken } = instance.cluster;
  const state = startOf(instance).flatMap(({ id, waiting }) =>
    waiting.length === 0 ? [] : [{ server: id, waiting: waiting.map(formatValue) }],
  );
  const steps = actions.map((action, i) => stepOf(action, actions.slice(i + 1)));
  const header = { format: 'sameview/replication', version: 1, title };
  return {
    ...header,
    servers,
    leaders,
    slots,
    fill,
    ...(broken && { break: broken }),
    state,
    steps,
  };
}

/**
 * A message that is delivered again later becomes a `duplicate` step, which leaves it in transit.
 */
function stepOf(action: Action, later: readonly Action[]): object {
  if (action.kind === 'request') return { request: formatValue(action.command), to: action.server };
  if (action.kind !== 'deliver') return { [action.kind]: action.server };
  const key = JSON.stringify(action.message);
  const isRedelivered = later.some(
    (it) => it.kind === 'deliver' && JSON.stringify(it.message) === key,
  );
  return { [isRedelivered ? 'duplicate' : 'deliver']: matchOf(action.message) };
}

function matchOf(message: PaxosMessage): object {
  const { kind, from, to } = message;
  const slot = 'slot' in message ? { slot: message.slot } : {};
  return { kind, from, to, ...slot, ...('ballot' in message ? { ballot: message.ballot } : {}) };
}
