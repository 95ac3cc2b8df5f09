/*
 * `npm run bench -- fixes` makes every single slip in a proof of each form, and measures the wall
 * time that the search for a fix adds to `check --claim bound`, next to `--hints few`.
 */

import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { draftsOf, PROOFS } from '../../test/proof/fix/drafts.js';

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));

// The built program is measured, because a loader that rewrites the sources would slow it down.
const COMMANDS = new URL('../../dist/app/cli/index.js', import.meta.url).href;
const { sameview } = (await import(COMMANDS)) as typeof import('../../src/app/cli/index.js');

const CHECK = ['check', '-', '--claim', 'bound'];
const RUNS = 5;

function seconds(input: string, options: readonly string[]): number {
  const start = performance.now();
  spawnSync(process.execPath, [PROGRAM, ...CHECK, ...options], { input });
  return (performance.now() - start) / 1000;
}

/** The median of paired runs, each in a new process. */
function added(text: string): string {
  const all = Array.from(
    { length: RUNS },
    () => seconds(text, []) - seconds(text, ['--hints', 'few']),
  );
  return `${all.sort((a, b) => a - b)[RUNS >> 1]!.toFixed(2)} s`;
}

for (const [form, lines] of Object.entries(PROOFS)) {
  const timed: { readonly stdin: string; readonly time: number }[] = [];
  for (const draft of draftsOf(lines)) {
    const stdin = draft.lines.join('\n');
    const start = performance.now();
    const { exit } = await sameview(CHECK, { stdin });
    if (exit !== 0) timed.push({ stdin, time: performance.now() - start });
  }
  timed.sort((a, b) => a.time - b.time);
  const median = added(timed[timed.length >> 1]!.stdin);
  const slowest = added(timed.at(-1)!.stdin);
  const accepted = added(lines.join('\n'));
  console.log(`${form}: median draft ${median}, slowest draft ${slowest}, accepted ${accepted}`);
}
