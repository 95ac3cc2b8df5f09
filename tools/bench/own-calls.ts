import { createHash } from 'node:crypto';
import type { Algorithm } from '../../src/topics/algorithms/algorithm/algorithm.js';
import { refute } from '../../src/topics/algorithms/analyses/refute.js';

/** Calls that are timed together, while their arguments are still in the processor's cache. */
const BATCH = 500;

/**
 * The different calls of `receive` in all executions, and the processor time of making each once.
 * No search that runs the algorithm as it is can take less. Its states must be plain data that it
 * does not change.
 */
export function ownCalls(algorithm: Algorithm, n: number, f: number) {
  const known = new Set<string>();
  const batch: Parameters<Algorithm['receive']>[] = [];
  let seconds = 0;
  const time = () => {
    const start = process.cpuUsage();
    for (const given of batch.splice(0)) algorithm.receive(...given);
    const { user, system } = process.cpuUsage(start);
    seconds += (user + system) / 1e6;
  };
  const receive: Algorithm['receive'] = (...given) => {
    const key = createHash('sha1').update(JSON.stringify(given)).digest('base64');
    if (known.size < known.add(key).size && batch.push(given) === BATCH) time();
    return algorithm.receive(...given);
  };
  refute({ ...algorithm, receive }, { n, f, method: { kind: 'exhaustive' } });
  time();
  return { calls: known.size, seconds };
}
