import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';

/**
 * The environment variable that marks an algorithm's child processes. Its value is unique per run.
 */
export const MARKER_VARIABLE = 'SAMEVIEW_RUN';

/** Killed processes take a moment to exit, and some never do. */
const MAX_ATTEMPTS = 20;

/** A full path, because Windows would first look in the current folder, which may be untrusted. */
const TASKKILL = `${process.env['SystemRoot'] ?? 'C:\\Windows'}\\System32\\taskkill.exe`;

/** Kills a process and its process group. */
export function killGroup(leader: number): void {
  const isWindows = process.platform === 'win32';
  // Windows has no process groups, but taskkill follows the tree of child processes.
  if (isWindows)
    spawnSync(TASKKILL, ['/pid', `${leader}`, '/t', '/f'], {
      stdio: 'ignore',
      windowsHide: true,
    });
  kill(isWindows ? leader : -leader);
}

/**
 * Kills every other process whose environment contains `mark`, the unique value of
 * `MARKER_VARIABLE`, even if it left the process group. This needs /proc, which only Linux has.
 */
export function killMarked(mark: string): void {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const marked = runningProcesses().filter((pid) => environmentOf(pid).includes(mark));
    if (marked.length === 0) return;
    marked.forEach(kill);
  }
}

function kill(target: number): void {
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
