import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Interrupted } from '../../src/app/cli/io.js';
import { run } from '../../src/app/cli/run.js';
import { testIo } from '../io.js';
import { type Case, OUTPUT } from './cases.js';

/** After so many milliseconds long work is interrupted; in all a case may take so many. */
const [PATIENCE, LONGEST] = [150, 4000];

/** What no terminal, CI log or report may get. */
const RAW = /[\0-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/;

/**
 * What is wrong with how the program took a case; undefined if nothing is. It writes its output to
 * the folder `empty`, which is empty again afterwards.
 */
export async function faultOf(it: Case, empty: string): Promise<string | undefined> {
  const begun = performance.now();
  try {
    const fault = await attempt(it, empty);
    if (fault !== undefined || performance.now() - begun < LONGEST) return fault;
    // Perhaps others had the processor: only its time counts, but to ask for that takes long.
    const before = process.cpuUsage();
    await attempt(it, empty);
    const time = process.cpuUsage(before).user / 1000;
    return time < LONGEST ? undefined : `it took ${Math.round(time)} ms`;
  } catch (error) {
    return `an exception: ${error}`;
  }
}

async function attempt({ argv, stdin }: Case, folder: string): Promise<string | undefined> {
  const abort = new AbortController();
  const clock = setTimeout(() => abort.abort(new Interrupted()), PATIENCE);
  const io = testIo({ stdin, signal: abort.signal });
  const words = argv.map((word) => (word === OUTPUT ? join(folder, OUTPUT) : word));
  const exit = await run(words, io).finally(() => clearTimeout(clock));
  // `draw` exits with 2 for a false statement too, although it has read it and shows its link.
  // `explore` writes a page for any error in its file.
  const showsFalseLink = argv[0] === 'draw' && /^\S+:\d+:\d+: link\./m.test(io.written.stderr);
  const showsError = argv[0] === 'explore' && !/: usage: /.test(io.written.stderr);
  const isUnread = exit === 2 && !showsFalseLink && !showsError;
  const fault = argv.includes(OUTPUT) ? faultOfFiles(exit, isUnread, folder) : undefined;
  return fault ?? faultIn(exit, io.written);
}

/**
 * A command leaves its own file or nothing: always the file if all went well, and never if it could
 * not read its input.
 */
function faultOfFiles(exit: number, isUnread: boolean, folder: string): string | undefined {
  const left = readdirSync(folder);
  for (const name of left) rmSync(join(folder, name));
  const isRight = left.length === 0 ? exit !== 0 : `${left}` === OUTPUT && !isUnread;
  return isRight ? undefined : `exit ${exit} leaves these files: ${left}`;
}

function faultIn(
  exit: number,
  { stdout, stderr }: { readonly stdout: string; readonly stderr: string },
): string | undefined {
  if (exit === 70) return `exit 70: ${stderr}`;
  if (/\n {4}at /.test(stderr)) return `a stack trace: ${stderr}`;
  if (exit === 2 && stderr === '' && stdout === '') return 'exit 2 without a reason';
  const text = RAW.test(stdout) ? stdout : stderr;
  const place = text.search(RAW);
  const around = JSON.stringify(text.slice(Math.max(0, place - 40), place + 20));
  return place < 0 ? undefined : `U+${text.charCodeAt(place).toString(16)} is raw in ${around}`;
}
