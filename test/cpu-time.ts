import { readFileSync } from 'node:fs';
import { afterAll, TestRunner } from 'vitest';

/*
 * A setup file that records the CPU time of each test file, for `SlowestFiles`. Unlike the elapsed
 * time, it hardly depends on what else the machine is running.
 */

declare module 'vitest' {
  interface TaskMeta {
    cpuSeconds?: number;
  }
}

const TICKS_PER_SECOND = 100;

/** The CPU time of the programs that this worker has waited for, which only Linux reports. */
function childSeconds(): number {
  if (process.platform !== 'linux') return 0;
  const stat = readFileSync('/proc/self/stat', 'utf8');
  // The fields `cutime` and `cstime` of proc(5), counted from the end of the program's name.
  const [user, system] = stat.split(') ').at(-1)!.split(' ').slice(13, 15);
  return (Number(user) + Number(system)) / TICKS_PER_SECOND;
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + childSeconds();
}

const start = cpuSeconds();
const file = TestRunner.getCurrentSuite().file;

afterAll(() => {
  file.meta.cpuSeconds = cpuSeconds() - start;
});
