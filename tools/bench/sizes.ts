import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { MANY_LINKS } from '../../src/commands/check/generated-chain.js';
import type { Model } from '../../src/kernel/model/model.js';
import { length } from '../../src/similarity/chain/derivation.js';
import { constructedChain } from '../../src/similarity/generate/construction.js';
import { secondsOfChildren } from './measure.js';

/*
 * `npm run bench -- sizes` times `check -n N -f F` for a sample of the sizes with F+2 ≤ N ≤ 100,
 * also for each corollary, and exits with 1 if any takes too much wall time.
 */

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const MAX_SECONDS = 2;
const MAX_N = 100;

/** The options of each question, with the part of its model that changes the chain's length. */
const QUESTIONS: Readonly<Record<string, Partial<Model>>> = {
  '--failures crash': {},
  '--values 3': {},
  '--uniform': {},
  '--failures general-omission': {},
  '--problem broadcast': { problem: { validity: 'sender' } },
  '--problem commit': { problem: { validity: 'commit' } },
  '--deadline 1,2,3,3': { problem: { validity: 'proposed', deadline: [1, 2, 3, 3] } },
};

const rows = Object.entries(QUESTIONS).flatMap(([options, model]) =>
  [0, 1, 2, 3, 4, 5, 6, 10, 25, 50, 98]
    .filter((f) => f >= 3 || !model.problem?.deadline)
    .flatMap((f) => sampleFor(f, model).map((n) => timed(n, f, options))),
);
console.table(rows);
const slowest = rows.reduce((one, other) => (other.wall > one.wall ? other : one));
console.log(
  `slowest: -n ${slowest.n} -f ${slowest.f} ${slowest.options}, ${slowest.wall} s ` +
    `(limit: ${MAX_SECONDS} s)`,
);
if (slowest.wall > MAX_SECONDS) process.exitCode = 1;

/** Includes the largest n that is checked link by link, because that is likely to be slowest. */
function sampleFor(f: number, model: Partial<Model>): readonly number[] {
  const all = Array.from({ length: MAX_N - f - 1 }, (_, i) => f + 2 + i);
  const withLemmas = all.find(
    (n) => length(constructedChain({ ...model, n, f, rounds: f })!.derivation) > MANY_LINKS,
  );
  return all.filter((n) => [f + 2, 20, 60, MAX_N, withLemmas].includes(n) || n + 1 === withLemmas);
}

function timed(n: number, f: number, options: string) {
  const cpuBefore = secondsOfChildren();
  const start = performance.now();
  execFileSync(
    process.execPath,
    [PROGRAM, 'check', '-n', `${n}`, '-f', `${f}`, ...options.split(' ')],
    {
      stdio: 'ignore',
    },
  );
  const wall = Math.round(performance.now() - start) / 1000;
  return { n, f, options, wall, cpu: Number((secondsOfChildren() - cpuBefore).toFixed(2)) };
}
