import { Option } from '@commander-js/extra-typings';
import { STRATEGIES, STRATEGY_NAMES } from '../../lower-bound/chain/strategy.js';
import type { Content } from '../../present/answer.js';
import type { Context } from '../context.js';
import { assertBuilt, withExecutions } from '../options/chain.js';
import type { OrLying } from '../options/model.js';
import {
  agreementOption,
  failuresOrLyingOption,
  faultyOption,
  modelOf,
  processesOption,
  roundsOption,
  valuesOption,
  withoutLying,
} from '../options/model.js';
import { formatOf, formatOption, outputOption } from '../options/output.js';
import { shardOption } from '../options/shard.js';
import type { Declare } from '../question.js';
import { chainText } from './chain/chain-text.js';
import { FORMATS, type GenerateOptions } from './generate/options.js';
import { proofText } from './generate/proof-text.js';
import { refusePart } from './generate/refuse-part.js';
import { shortestChain } from './generate/shortest-chain.js';

const HELP = `
A proof stands for the whole chain in a few lines: "sameview expand" writes the chain.

Examples:
  sameview generate -n 3 -f 1
  sameview generate -n 5 -f 2 --strategy short
  sameview generate -n 100 -f 98 --from 123456789012345678901234567890 --count 5
  sameview generate -n 100 -f 98 --format proof
  sameview generate -n 5 -f 2 --agreement 2
  sameview generate -n 3 -f 1 --failures lying
`;

export const declare: Declare = (command, context, answering) => {
  const ofModel = command
    .addOption(processesOption().makeOptionMandatory())
    .addOption(faultyOption().makeOptionMandatory())
    .addOption(roundsOption())
    .addOption(failuresOrLyingOption())
    .addOption(valuesOption())
    .description(
      'Writes a chain of executions from α^0 (all propose 0) to α^n (all propose 1). Two ' +
        'neighbours always look the same to some process that is correct in both.',
    )
    .addOption(agreementOption())
    .addOption(
      new Option('--strategy <strategy>', 'how the chain is built')
        .choices([...STRATEGY_NAMES, 'shortest'] as const)
        .default('textbook' as const),
    );
  withExecutions(ofModel)
    .addOption(
      shardOption('cut the chain into k parts, and write the i-th').conflicts(['from', 'count']),
    )
    .addOption(formatOption(FORMATS))
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(
      answering(async (options) => ({
        outcome: 'holds',
        document: await generate(context, options),
      })),
    );
};

async function generate(context: Context, given: OrLying<GenerateOptions>): Promise<Content> {
  const options = withoutLying(given);
  if (options === undefined) return (await import('./lying.js')).windowsText(given);
  const { agreement = 1, strategy } = options;
  if (agreement !== 1) {
    const { simplicesText } = await import('./generate/simplices-text.js');
    return simplicesText(context, agreement, options);
  }
  const model = modelOf(options);
  assertBuilt(strategy, model);
  const format = formatOf(FORMATS, options);
  if (format === 'proof' || format === 'proof-json') return proofText(model, format, options);
  const chain =
    strategy === 'shortest' ? await shortestChain(context, model) : STRATEGIES[strategy](model);
  if (format === 'coq') refusePart(model, options);
  return chainText(chain, { ...options, format });
}
