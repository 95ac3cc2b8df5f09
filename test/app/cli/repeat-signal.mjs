import { writeSync } from 'node:fs';

/*
 * Loaded into a process before its program: prints each signal that the program handles, and sends
 * the first one again, as npx does. It adds no listener, since that would keep the process alive.
 */
const { emit } = process;
let isRepeated = false;

process.emit = (name, ...rest) => {
  const isHandled = emit.call(process, name, ...rest);
  if (!/^SIG/.test(String(name))) return isHandled;
  writeSync(1, `${name}\n`);
  if (!isRepeated) process.kill(process.pid, name);
  isRepeated = true;
  return isHandled;
};
