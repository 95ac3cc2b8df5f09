import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { generatedChainSubject } from '../../src/explorer/subject/generated-chain.js';
import { afterKey } from '../../src/explorer/terminal/keys.js';
import { screenOf } from '../../src/explorer/terminal/screen.js';
import { firstState } from '../../src/explorer/terminal/state.js';
import { PLAIN } from '../../src/report/style.js';
import { DEFAULT_NAMES } from '../../src/support/text/names.js';

/*
 * `npm run bench -- terminal` times the first screen of `explore --terminal -n 10 -f 8`, and then
 * each key of a walk through its chain. It exits with 1 if either is too slow.
 */

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const LIMITS_MS = { start: 1000, key: 50 };
const SIZE = { columns: 80, rows: 24 };
const AT_EACH_STOP = 'return up up right down + tab tab escape space left'.split(' ');

const start = millisecondsOf(() =>
  execFileSync(process.execPath, [PROGRAM, 'explore', '--terminal', '-n', '10', '-f', '8']),
);
const model = { n: 10, f: 8, rounds: 8 };
let state = firstState(generatedChainSubject(model, 'textbook', undefined, DEFAULT_NAMES));
screenOf(state, SIZE, PLAIN);
const keys = Array.from({ length: 50 }, (_, i) => [...`${1 + i * 83_557_111}`, ...AT_EACH_STOP]);
const times = keys.flat().map((key) =>
  millisecondsOf(() => {
    state = afterKey(state, key, SIZE)!;
    screenOf(state, SIZE, PLAIN);
  }),
);
const slowest = Math.max(...times);
console.log(`start: ${start} ms, slowest of ${times.length} keys: ${slowest} ms`);
if (start > LIMITS_MS.start || slowest > LIMITS_MS.key) process.exitCode = 1;

function millisecondsOf(work: () => unknown): number {
  const before = performance.now();
  work();
  return Math.round(performance.now() - before);
}
