// Finds the checkpoint from which each process restarts after p0 crashes.
import { readRun, recover } from 'sameview/recovery';

const read = await readRun('p0: [] a! b? x\np1: a? [] b!\n');
if (read.kind === 'invalid') throw new Error(read.diagnostic.message);

// Checkpoint 0 is a process's initial state.
const { line } = recover(read.run);
for (const [p, checkpoint] of line.entries())
  console.log(`p${p} restarts from checkpoint ${checkpoint}`);
