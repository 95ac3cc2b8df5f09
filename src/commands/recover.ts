import type { Declare } from './framework/question.js';
import { declareCut, declareZigzag } from './recover/consistency.js';
import { declareLine } from './recover/line.js';
import { declareSimulate } from './recover/simulate.js';

const HELP = `
"sameview recover FILE" is short for "sameview recover line FILE".

Examples:
  printf 'p0: [] a! b? x\\np1: a? [] b!\\n' | sameview recover -
  sameview recover simulate --processes 4 --messages 200 --seed 7`;

export const declare: Declare = (recover, context, answering) => {
  recover
    .description(
      'Rollback-recovery: takes a run with checkpoints and a crash, and finds the recovery line. ' +
        'Also judges cuts, lists zigzag paths and compares checkpointing policies.',
    )
    .addHelpText('after', HELP);
  for (const subcommand of [declareLine, declareCut, declareZigzag, declareSimulate])
    subcommand(recover, context, answering);
};
