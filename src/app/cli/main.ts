import { exitWithSignal } from './interrupts.js';
import { Interrupted, nodeIo } from './io.js';
import { run } from './run.js';

const io = nodeIo();
const exit = await run(process.argv.slice(2), io);
if (io.signal.reason instanceof Interrupted) exitWithSignal(io.signal.reason);
process.exit(exit);
