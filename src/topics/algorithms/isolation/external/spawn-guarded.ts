import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import type { ProgramLaunch } from './program.js';

const SHELL = '/bin/sh';

/** Reads the id of a process group, and kills that group at the end of its input. */
const GUARD_SCRIPT = 'read leader || exit; while read _; do :; done; kill -s KILL -- "-$leader"';

/** Sends its own id to the guard, and then becomes the shell that runs the command in `$0`. */
const LAUNCH_SCRIPT = `echo $$ >&3; exec ${SHELL} -c "$0" 3>&-`;

/**
 * Starts a program in its own process group. The group is killed when the program exits, or when
 * this thread ends in any way, even by SIGKILL. A second process does that, and it outlives
 * `killMarked` because its environment is empty. Not for Windows.
 */
export function spawnGuarded(launch: ProgramLaunch): ChildProcessWithoutNullStreams {
  const { command, args, shell, ...place } = launch;
  const guard = spawn(SHELL, ['-c', GUARD_SCRIPT], {
    detached: true,
    env: {},
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  for (const it of [guard, guard.stdin]) it.on('error', () => undefined);
  const options = { ...place, detached: true };
  // A shell command starts working at once, and we could be killed before we report its id.
  const child = shell
    ? (spawn(SHELL, ['-c', LAUNCH_SCRIPT, [command, ...args].join(' ')], {
        ...options,
        stdio: ['pipe', 'pipe', 'pipe', guard.stdin],
      }) as ChildProcessWithoutNullStreams)
    : spawn(command, args, options);
  if (child.pid === undefined) guard.stdin.destroy();
  else guard.stdin.write(`${child.pid}\n`);
  return child.on('exit', () => guard.stdin.destroy());
}
