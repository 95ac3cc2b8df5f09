import { execFileSync, spawnSync } from 'node:child_process';
import { pipeline } from '../../../../app/cli/pipeline.js';
import { sameview } from '../../../../app/cli/sameview.js';
import { PROGRAM, ROOT } from '../../../../folder.js';

export const PROGRAMS = `${ROOT}test/topics/algorithms/isolation/exec/programs`;

/** The command that starts programs/floodset.mjs with these mistakes. */
export function floodset(mistakes: string): string {
  return `"${process.execPath}" "${PROGRAMS}/floodset.mjs" ${mistakes}`;
}

/** Refutes a program, and joins standard error and standard output. */
export async function refuteProgram(command: string, options = '-n 3 -f 1') {
  const argv = ['refute', '--exec', command, ...options.split(' ')];
  const { exit, stdout, stderr } = await sameview(argv);
  return { exit, output: stderr + stdout };
}

/** Lets a POSIX shell split a `sameview` command into words, and runs those in this process. */
export async function splitByShell(line: string, cwd: string) {
  const script = `sameview() { printf '%s\\0' "$@"; }\n${line}`;
  const words = execFileSync('sh', ['-c', script], { cwd, encoding: 'utf8' }).split('\0');
  const { exit, stdout, stderr } = await pipeline([words.slice(0, -1)], cwd);
  return { exit, output: stderr + stdout };
}

/** Runs a line in a POSIX shell that has the `sameview` command. */
export function inShell(line: string, cwd: string) {
  const script = `sameview() { "${process.execPath}" "${PROGRAM}" "$@"; }\n${line}`;
  const { status, stdout, stderr } = spawnSync('sh', ['-c', script], { cwd, encoding: 'utf8' });
  return { exit: status, output: stderr + stdout };
}
