import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { declareCut, declareZigzag } from './consistency.js';
import { declareLine } from './line.js';
import { declareSimulate } from './simulate.js';

const HELP = `
"sameview recover FILE" is short for "sameview recover line FILE".`;

const EXAMPLES: readonly HelpExample[] = [
  ['Find the recovery line of a sample run', 'new run | sameview recover -'],
  ['Draw its domino effect, step by step', 'new run | sameview recover - --steps -o domino.svg'],
  ['Compare checkpointing policies', 'recover simulate --processes 4 --messages 200 --seed 7'],
];

export const declare: Declare = (recover, context, toAction) => {
  withExamples(recover, EXAMPLES)
    .description(
      'Finds the recovery line of a run with checkpoints and a crash. Also checks cuts, lists ' +
        'zigzag paths and compares checkpointing policies.',
    )
    .addHelpText('after', HELP);
  for (const subcommand of [declareLine, declareCut, declareZigzag, declareSimulate])
    subcommand(recover, context, toAction);
};
