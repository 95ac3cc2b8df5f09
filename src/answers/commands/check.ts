import { type Command, Option } from '@commander-js/extra-typings';
import { type Answer, answerToAll } from '../../present/answer.js';
import { checkAnswer } from '../../present/chain/check-answer.js';
import type { Context } from '../context.js';
import { strategyOption } from '../options/chain.js';
import { claimOption } from '../options/claim.js';
import { withDemands } from '../options/demands.js';
import type { OrLying } from '../options/model.js';
import {
  failuresOrLyingOption,
  faultyOption,
  processesOption,
  roundsOption,
  valuesOption,
} from '../options/model.js';
import { wholeNumber } from '../options/number.js';
import { shardOption } from '../options/shard.js';
import type { Declare } from '../question.js';
import { usageError } from '../refusal.js';
import { reporterOption } from '../reporters/report.js';
import { checkFile } from './check/check-file.js';
import { assertShardOptions, type CheckOptions } from './check/options.js';

const HELP = `
Without a file, -n and -f say which chain to generate and check. With a proof, they say
in which model to check it. With a chain, they demand that it is for this model.

Examples:
  sameview generate -n 4 -f 2 | sameview check -
  sameview generate -n 100 -f 98 --format proof | sameview check -
  sameview check -n 6 -f 4 --shard 3/8
  sameview generate -n 4 -f 1 | sameview check - -n 4 -f 1 --claim bound --require-witnesses
`;

export const declare: Declare = (command, context, answering) => {
  const ofChain = command
    .description(
      'Checks every link of a chain, every lemma of a proof, or the simplices for k-set ' +
        'agreement, and says what that proves. It computes all views itself, whatever the ' +
        'file says about them.',
    )
    .argument('[file...]', 'chains, proofs, simplices or windows; - is standard input')
    .addOption(processesOption())
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(failuresOrLyingOption())
    .addOption(valuesOption())
    .addOption(strategyOption())
    .addOption(claimOption())
    .addOption(reporterOption())
    .addOption(
      new Option('--hints <amount>', 'few: say which link is wrong, but not why')
        .choices(['all', 'few'] as const)
        .default('all' as const),
    );
  withShard(withDemands(ofChain))
    .option('--all', 'report every fault of a chain, and how many of its links are right')
    .addHelpText('after', HELP)
    .action(answering((files, options) => check(context, files, options)));
};

/** Adds the options that check a chain in parts. */
function withShard<A extends unknown[], O extends Record<string, unknown>>(command: Command<A, O>) {
  return command
    .addOption(
      shardOption('check only the i-th of k parts of the chain; with a file: it is this part'),
    )
    .option('--result <file>', 'keep the result in this file, for "merge"')
    .option('--resume', 'continue from what the result file has')
    .option('--checkpoint <seconds>', 'save the result this often', wholeNumber, 30);
}

async function check(
  context: Context,
  files: readonly string[],
  options: OrLying<CheckOptions>,
): Promise<Answer> {
  assertShardOptions(options);
  if (files.length > 1 && (options.shard ?? options.result) !== undefined)
    throw usageError('--shard and --result are for one file');
  const [first, ...others] = files;
  const answers: [Answer, ...Answer[]] = [
    checkAnswer(
      first === undefined
        ? await (await import('./check/generated-chain.js')).checkGeneratedChain(context, options)
        : await checkFile(context, first, options),
    ),
  ];
  for (const file of others) answers.push(checkAnswer(await checkFile(context, file, options)));
  return answerToAll(answers);
}
