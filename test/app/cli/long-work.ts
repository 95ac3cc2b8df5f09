import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { version } from '../../../src/commands/framework/host/version.js';
import { formatResult } from '../../../src/proof/check/shard/format-result.js';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { x } from '../../notation.js';

/** Commands that take long, where the files of `writeLargeFiles` are. */
export const LONG_WORK: readonly string[] = [
  'generate -n 9 -f 4 --agreement 2',
  'generate -n 1000 -f 998 --strategy short',
  'expand large.proof -n 300 -f 298',
  'check large.chain',
  'check large.proof -n 1000 -f 998',
  'merge --missing part.json',
  'graph -n 7 -f 4',
  'draw -n 6 -f 4 --strip 0..4999 --format svg',
  'explore large.chain',
  'recover zigzag large.run p0.10',
  'replicate simulate --trials 100000',
  'run endless.mjs 0000 -f 2 --timeout 100',
  'scenarios',
  // These have something to tidy up.
  'generate -n 9 -f 7 -o new.chain',
  'generate -n 300 -f 298 --count 100000 -o new.chain',
  'graph -n 5 -f 3 --export graphml --no-symmetry -o new.graphml',
  'check -n 9 -f 7 --result result.json',
  'check -n 300 -f 298 --result result.json',
  'refute floodset -n 7 -f 5 --random --limit 1000000000',
  'refute endless.mjs -n 4 -f 2 --timeout 100',
];

/** Commands that wait for input, from a pipe with a name or without. */
export const WAITING: readonly string[] = ['check -', 'recover fifo -o new.svg', 'lsp'];

/** Files that take long to work on, and one that gives nothing. */
export function writeLargeFiles(folder: string): void {
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const there = '~p1 000 p0@1-p2\n';
  write(
    'large.chain',
    `sameview/chain 1\nn=3 f=1 rounds=1\n000\n${`${there}~p1 000\n`.repeat(1e6)}`,
  );
  const exchanges = Array.from({ length: 50_000 }, (_, i) => [`[] a${i}! b${i}?`, `b${i}! a${i}?`]);
  const logOf = (process: number) => exchanges.map((it) => it[process]).join(' ');
  write('large.run', `p0: ${logOf(0)}\np1: ${logOf(1)}\n`);
  write('large.proof', textbookProof({ n: 1000, f: 998, rounds: 998 }));
  write(
    'part.json',
    formatResult({
      tool: version(),
      model: { n: 3, f: 1, rounds: 1 },
      shard: { index: 1n, of: 10n ** 9n },
      generated: undefined,
      outcome: { kind: 'complete', links: 1n, start: x('000'), end: x('000 p0@1-p2') },
    }),
  );
  write(
    'endless.mjs',
    `export const algorithm = { name: 'endless', rounds: (n, f) => f, init: () => 0, send: () => 0,
      receive: () => { for (;;); }, decide: () => 0 };`,
  );
  execFileSync('mkfifo', [join(folder, 'fifo')]);
}
