import { writeSync } from 'node:fs';
import { isMainThread, Worker } from 'node:worker_threads';

/*
 * Loaded into a process before its program: tells on standard error, as often as there is something
 * new, how many milliseconds the processor has worked for it. A thread of its own does so, since
 * the program may be too busy.
 */
if (isMainThread) new Worker(new URL(import.meta.url), { execArgv: [] }).unref();
else
  setInterval(() => {
    const { user, system } = process.cpuUsage();
    writeSync(2, `${Math.round((user + system) / 1000)}\n`);
  }, 20);
