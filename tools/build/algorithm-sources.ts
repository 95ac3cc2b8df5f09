import { readFileSync } from 'node:fs';
import { KNOWN_ALGORITHMS } from '../../src/topics/algorithms/analyses/solve/known-results.js';

/** What `solve --algorithm` writes for each bundled algorithm. */
export function algorithmSources(): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Array.from(KNOWN_ALGORITHMS, (name) => [
      name,
      readFileSync(`examples/textbook/${name}.js`, 'utf8').replaceAll('\r\n', '\n'),
    ]),
  );
}
