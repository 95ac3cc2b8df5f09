import type { Command } from '@commander-js/extra-typings';
import type { FormatName } from '../input/format.js';
import { type SizeRange, sizesIn } from '../model/size-range.js';
import { type Answer, combineAnswers } from '../report/answer.js';
import { faultAnswer } from '../report/chain/check-answer.js';
import { sizesAnswer } from '../report/chain/sizes-answer.js';
import { openFileOrChain } from './check/chain-argument.js';
import { checkChainFile } from './check/chain-file.js';
import type { CheckFile, CheckOptions } from './check/options.js';
import { CHECK_RESULT } from './check/result.js';
import { processCountOrRange, rereadable, withSize } from './check/size-range.js';
import { usageError } from './framework/command-error.js';
import type { Context } from './framework/context.js';
import type { Declare } from './framework/declaration.js';
import { type HelpExample, withExamples } from './framework/examples.js';
import type { InputFile } from './framework/input.js';
import { option, pathArgument } from './framework/option.js';
import { assertApplicable } from './framework/option-rules.js';
import { otherCommand } from './framework/other-command.js';
import { ALL_BUT_CHAIN_FILES } from './framework/subjects.js';
import { strategyOption } from './options/chain.js';
import { claimOption, whyOption } from './options/claim.js';
import {
  failuresOrByzantineOption,
  faultyOption,
  type OrByzantine,
  processesOption,
  roundsOption,
  valuesOption,
} from './options/model.js';
import { numberBetween, parseWholeNumber } from './options/number.js';
import { withQuestion } from './options/problem.js';
import { optionsForFile, withRequirements } from './options/requirements.js';
import { shardOption } from './options/shard.js';
import { reporterOption } from './reporters/report.js';

/** The module that checks each format. A file in none of these formats is treated as a chain. */
const CHECKS: Partial<Record<FormatName, () => Promise<{ readonly check: CheckFile }>>> = {
  proof: () => import('./check/proof-file.js'),
  simplices: () => import('./check/simplices-file.js'),
  windows: () => import('./byzantine.js'),
};

const HELP = `
Without a file, -n and -f select a chain to generate and check. With a proof, they select
the model to check it in. With a chain, they complete its model line or must match it.
With --failures byzantine, n ≤ 3f is impossible in any number of rounds. For n > 3f, give -r.
A chain in which ≈ leaves out links is a sketch. It exits with 0, so use --claim to grade.
`;

const EXAMPLES: readonly HelpExample[] = [
  ['Check a chain from a file or a pipe', 'generate -n 4 -f 2 | sameview check -'],
  ['Check one claim', 'check "alpha^0 ~ ... ~ alpha^1" -n 4 -f 1'],
  [
    'Check a proof for several sizes',
    'generate -n 3 -f 1 --format proof | sameview check - -n 3..9',
  ],
  ['Require a proof of the lower bound', 'generate -n 3 -f 1 | sameview check - --claim bound'],
  ['Generate a chain, check it and explain the verdict', 'check -n 4 -f 2 --why'],
  ['Check the third of eight shards of a long chain', 'check -n 6 -f 4 --shard 3/8'],
];

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Checks a chain, a proof, or simplices for k-set agreement, and reports what it proves. ' +
        'Every view is recomputed, so nothing in the file is trusted.',
    )
    .addArgument(
      pathArgument(
        '[file...]',
        'chain, proof, simplices or windows files (- for standard input), or a chain in quotes',
      ),
    )
    .addOption(
      processesOption('number of processes, or a range such as 3..20').argParser(
        processCountOrRange,
      ),
    )
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(failuresOrByzantineOption())
    .addOption(valuesOption())
    .addOption(strategyOption())
    .addOption(claimOption())
    .addOption(whyOption())
    .addOption(reporterOption())
    .addOption(
      option('--hints <amount>', 'how much to explain (few: name the invalid link only)', {
        group: 'output',
      })
        .choices(['all', 'few'] as const)
        .default('all' as const),
    );
  withShard(withRequirements(withQuestion(baseCommand)))
    .addOption(
      option(
        '--allow-gaps',
        'accept a sketch even with requirements, --strict, --hints few or a CI reporter',
        { group: 'requirements' },
      ),
    )
    .addOption(
      option('--all', 'report every error in a chain, and count the valid links', {
        group: 'output',
        notFor: ALL_BUT_CHAIN_FILES,
      }),
    )
    .addOption(
      option(
        '--jobs <count>',
        'maximum number of threads for a long chain (default: one per core, up ' +
          'to 8; 1 for a shard)',
        { group: 'long' },
      ).argParser(numberBetween(1, 256)),
    )
    .addHelpText('after', HELP)
    .action(toAction(CHECK_RESULT, (files, options) => check(context, files, options)));
};

/** Adds the options that check a chain in parts. */
function withShard<A extends unknown[], O extends Record<string, unknown>>(command: Command<A, O>) {
  return command
    .addOption(shardOption('check only shard i of k (with a file: the shard that it contains)'))
    .addOption(
      option('--result <file>', 'save the result to this file, for "merge"', {
        group: 'long',
        path: 'output',
        notFor: ['simplicesFile', 'windows'],
      }),
    )
    .addOption(
      option('--resume', 'resume from the result file', {
        group: 'long',
        notFor: ['file'],
        requires: ['--result'],
      }),
    )
    .addOption(
      option('--checkpoint <seconds>', 'interval between saves of the result', { group: 'long' })
        .argParser(parseWholeNumber)
        .default(30),
    );
}

type GivenOptions = Omit<OrByzantine<CheckOptions>, 'processes'> & {
  readonly processes?: number | SizeRange | undefined;
};

function check(context: Context, files: readonly string[], given: GivenOptions): Promise<Answer> {
  const { processes, ...options } = given;
  if (typeof processes !== 'object')
    return checkOneSize(context, files, given as OrByzantine<CheckOptions>);
  if ((options.shard ?? options.result) !== undefined)
    throw usageError('--shard and --result accept only one number of processes');
  return checkSizes(context, files, processes, options);
}

async function checkSizes(
  context: Context,
  paths: readonly string[],
  sizes: SizeRange,
  options: OrByzantine<CheckOptions>,
): Promise<Answer> {
  const combined: Answer[] = [];
  for (const path of paths.length > 0 ? paths : [undefined]) {
    if (path !== undefined) assertApplicable(options, 'file');
    const reopen =
      path === undefined ? undefined : await rereadable(await openFileOrChain(context, path));
    const answers: Answer[] = [];
    for (const size of sizesIn(sizes)) {
      const file = await reopen?.();
      const sized = withSize(options, size, file);
      answers.push(
        await (file ? checkFile(context, file, sized) : checkOneSize(context, [], sized)),
      );
    }
    combined.push(sizesAnswer(answers, sizes, options));
  }
  return combineAnswers(combined as [Answer, ...Answer[]]);
}

async function checkOneSize(
  context: Context,
  files: readonly string[],
  options: OrByzantine<CheckOptions>,
): Promise<Answer> {
  if (options.result === '-')
    throw usageError(
      '--result needs a file, not standard output',
      'name the file after the shard, as in --result out/3.json',
    );
  if ((options.shard ?? options.result) !== undefined) assertApplicable(options, 'shard');
  if (files.length > 1 && (options.shard ?? options.result) !== undefined)
    throw usageError('--shard and --result accept only one input file');
  if (files.length === 0)
    return (await import('./check/generated-chain.js')).checkGeneratedChain(context, options);
  assertApplicable(options, 'file');
  if (options.result !== undefined) {
    await context.files.assertWritable(options.result);
    // Opening it now reveals whether another command writes to it during this check.
    await context.files.resultFile(options.result);
  }
  const answers: Answer[] = [];
  for (const path of files)
    answers.push(await checkFile(context, await openFileOrChain(context, path), options));
  return combineAnswers(answers as [Answer, ...Answer[]]);
}

async function checkFile(
  context: Context,
  file: InputFile,
  given: OrByzantine<CheckOptions>,
): Promise<Answer> {
  const diagnostic = otherCommand(file, 'check');
  const expected = 'a chain, a proof, simplices or windows';
  if (diagnostic) return faultAnswer({ kind: 'invalid', file: file.name, expected, diagnostic });
  const { format, reading } = file.input;
  reading.first = given.first ?? 0;
  const options = optionsForFile(given, format?.name);
  if (options === undefined) return (await import('./byzantine.js')).check(file, given);
  const module = format && (await CHECKS[format.name]?.());
  return (module?.check ?? checkChainFile)(file, options, context);
}
