import { exitWithSignal } from './interrupts.js';
import { Interrupted, nodeIo } from './io.js';
import { run } from './run.js';

const io = nodeIo();
// The build makes a script of this file, and a script cannot use top-level await.
void run(process.argv.slice(2), io).then((exit) => {
  if (io.signal.reason instanceof Interrupted) exitWithSignal(io.signal.reason);
  process.exit(exit);
});
