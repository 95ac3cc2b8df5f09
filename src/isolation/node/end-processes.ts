import { spawn, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';

/**
 * The environment variable that marks an algorithm's child processes. Its value is unique per run.
 */
export const MARK = 'SAMEVIEW_RUN';

/** Killed processes take a moment to exit, and some never do. */
const MOST_ATTEMPTS = 20;

/** A full path, because Windows would first look in the current folder, which may be untrusted. */
const TASKKILL = `${process.env['SystemRoot'] ?? 'C:\\Windows'}\\System32\\taskkill.exe`;

/** Kills a process and its process group. */
export function endGroup(leader: number): void {
  const isWindows = process.platform === 'win32';
  // Windows has no process groups, but taskkill follows the tree of child processes.
  if (isWindows)
    spawnSync(TASKKILL, ['/pid', `${leader}`, '/t', '/f'], {
      stdio: 'ignore',
      windowsHide: true,
    });
  end(isWindows ? leader : -leader);
}

/**
 * Kills a process group when this thread ends in any way, even by SIGKILL. A shell waits for the
 * end of its input to do that. It has no `MARK`, so it outlives `endMarked`. Not for Windows.
 * @returns a function that kills the group now
 */
export function guardGroup(leader: number): () => void {
  const guard = spawn('/bin/sh', ['-c', `read _; kill -s KILL -- -${leader}`], {
    detached: true,
    env: {},
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  guard.on('error', () => undefined);
  return () => guard.stdin?.destroy();
}

/**
 * Kills every other process whose environment has this value of `MARK`, including those that left
 * the process group. This relies on /proc, so it only works on Linux.
 */
export function endMarked(mark: string): void {
  for (let attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
    const marked = runningProcesses().filter((pid) => environmentOf(pid).includes(mark));
    if (marked.length === 0) return;
    marked.forEach(end);
  }
}

function end(target: number): void {
  try {
    process.kill(target, 'SIGKILL');
  } catch {
    // The process has already exited.
  }
}

function runningProcesses(): readonly number[] {
  try {
    const all = readdirSync('/proc').map(Number).filter(Number.isInteger);
    return all.filter((pid) => pid !== process.pid);
  } catch {
    return [];
  }
}

/** Empty if the process has ended, or belongs to another user. */
function environmentOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/environ`, 'latin1');
  } catch {
    return '';
  }
}
