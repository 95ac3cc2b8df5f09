/*
 * `npm run bench -- goals` measures the wall time that the open goals add to `check` at n=100, next
 * to `--hints few`. The longest unfinished chain is just below the size at which they are left out.
 */

import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const RUNS = 7;

const proof = sameview(['generate', '-n', '100', '-f', '1']);
const texts = {
  'a short unfinished chain': wholeLines(proof, 5000),
  'a long unfinished chain': wholeLines(proof, 63_000),
  'a bare start with f=98': `n=100 f=98\n${'0'.repeat(100)}\n`,
  'an accepted proof': proof,
};

for (const [name, text] of Object.entries(texts)) {
  const added = Array.from(
    { length: RUNS },
    () => seconds(text, []) - seconds(text, ['--hints', 'few']),
  );
  const median = added.sort((one, other) => one - other)[RUNS >> 1];
  console.log(`${name}: ${median?.toFixed(2)} s`);
}

function wholeLines(text: string, maxLength: number): string {
  return text.slice(0, text.lastIndexOf('\n', maxLength) + 1);
}

function seconds(input: string, options: readonly string[]): number {
  const start = performance.now();
  sameview(['check', '-', ...options], input);
  return (performance.now() - start) / 1000;
}

function sameview(words: readonly string[], input = ''): string {
  const options = { input, encoding: 'utf8', maxBuffer: Infinity } as const;
  return spawnSync(process.execPath, [PROGRAM, ...words], options).stdout;
}
