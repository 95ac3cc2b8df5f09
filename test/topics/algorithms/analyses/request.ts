import type { Demands } from '../../../../src/topics/algorithms/algorithm/property.js';
import type { Request } from '../../../../src/topics/algorithms/analyses/plan/request.js';

/** A request where the proof finds a counterexample. */
export function byProof(n: number, f: number, rounds?: number): Request {
  return { n, f, rounds, method: { kind: 'proof' } };
}

/** A request for all executions. */
export function exhaustive(
  n: number,
  f: number,
  properties?: Demands['properties'],
  limit?: number,
): Request {
  return { n, f, properties, method: { kind: 'exhaustive', limit } };
}

/** A request that tries random executions. */
export function random(n: number, f: number, seed: number, limit: number): Request {
  return { n, f, method: { kind: 'random', seed, limit } };
}
