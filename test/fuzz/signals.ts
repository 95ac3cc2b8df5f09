import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../../src/support/random.js';
import { LONG_WORK, WAITING, writeLargeFiles } from '../app/cli/long-work.js';
import { Running } from '../app/cli/running.js';

/*
 * npx jiti test/fuzz/signals.ts [SIGNALS] [FIRST] sends signals to commands at any moment, and
 * checks how they end and what they leave behind. A number always selects the same command, signal
 * and moment. Build the program first.
 */

/** These write a file within a second. After a signal it is there as a whole, or not at all. */
const WRITERS: readonly string[] = [
  'generate -n 6 -f 4 -o new.chain',
  'expand large.proof --count 2000 -n 60 -f 58 -o new.chain',
  'draw -n 6 -f 4 --strip 0..200 --format svg -o new.svg',
  'explore -n 5 -f 3 -o new.html',
  'worksheet -n 5 -f 3 --seed 7 --edition 2 --format html -o new.html',
  'graph -n 4 -f 2 --export graphml -o new.graphml',
  'recover simulate --processes 5 --messages 2000 --policy uncoordinated -o new.run',
  'replicate simulate --trials 200 -o new.txt',
];

/** A signal comes within so many milliseconds; the processor may then work for so many. */
const [LATEST, WITHIN] = [2500, 500];

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const [signals = 500, first = 0] = process.argv.slice(2).map(Number);
const folder = mkdtempSync(join(tmpdir(), 'sameview-signals-'));
writeLargeFiles(folder);
const inputs = new Set(readdirSync(folder));
const whole = new Map<string, string>();
for (const line of WRITERS) whole.set(line, await writtenBy(line));

let [faults, ended, longest] = [0, 0, 0];
for (let i = first; i < first + signals; i++) {
  const random = new Random(i);
  const line = random.pick([...LONG_WORK, ...WAITING, ...WRITERS])!;
  const signal = random.pick(SIGNALS)!;
  const running = new Running(line.split(' '), folder);
  await wait(random.below(LATEST));
  const { status, after } = await running.interrupt(signal);
  const files = takeFiles();
  const isEnded = typeof status === 'number' && status < 128;
  const fault =
    (isEnded || status === signal ? undefined : `it ended with ${status}`) ??
    (after > WITHIN ? `it worked for ${after} ms more` : undefined) ??
    (/\n {4}at /.test(running.messages) ? running.messages : undefined) ??
    faultOfFiles(files, line);
  if (isEnded) ended++;
  else longest = Math.max(longest, after);
  if (fault === undefined) continue;
  faults++;
  console.log(`${i}: ${signal} to ${line}\n  ${fault}`);
}
rmSync(folder, { recursive: true });
console.log(
  `${signals} signals, ${ended} of them after the end: ${faults} faults, ` +
    `at most ${longest} ms of work after a signal`,
);
process.exitCode = faults === 0 ? 0 : 1;

async function writtenBy(line: string): Promise<string> {
  const status = await new Running(line.split(' '), folder).status;
  const [[, text] = []] = takeFiles();
  if (status !== 0 || text === undefined) throw new Error(`exit ${status}: ${line}`);
  return text;
}

/** The files that a command left, which are removed. */
function takeFiles(): ReadonlyMap<string, string> {
  const names = readdirSync(folder).filter((name) => !inputs.has(name));
  const files = new Map(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  for (const name of names) rmSync(join(folder, name));
  return files;
}

/** A result is saved also when there is only a part of it, but then as a file that can be read. */
function faultOfFiles(files: ReadonlyMap<string, string>, line: string): string | undefined {
  for (const [name, text] of files)
    if (name === 'result.json' ? !text.endsWith('}\n') : text !== whole.get(line))
      return `it leaves ${name} with ${text.length} characters`;
  return undefined;
}
