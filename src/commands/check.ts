import type { Command } from '@commander-js/extra-typings';
import type { CheckedSize } from '../model/size-range.js';
import { type Answer, combineAnswers } from '../report/answer.js';
import { faultAnswer } from '../report/chain/check-answer.js';
import { shellWord } from '../support/text/shell.js';
import { checkChainFile } from './check/chain-file.js';
import type { CheckOptions } from './check/options.js';
import { CHECK_RESULT } from './check/result.js';
import {
  faultCountOrRange,
  noteUncheckedFaults,
  processCountOrRange,
  type RangeOptions,
  rereadable,
  sizesOf,
  withSize,
} from './check/size-range.js';
import { CommandError, usageError } from './framework/command-error.js';
import type { Declare } from './framework/declare/declaration.js';
import { type HelpExample, withExamples } from './framework/declare/examples.js';
import { option, pathArgument } from './framework/declare/option.js';
import { assertApplicable } from './framework/declare/option-rules.js';
import { ALL_BUT_CHAIN_FILES } from './framework/declare/subjects.js';
import type { Context } from './framework/host/context.js';
import { unreadable } from './framework/host/files.js';
import type { InputFile } from './framework/input/input.js';
import type { OrByzantine } from './model/model-of.js';
import { claimOption, whyOption } from './options/claim.js';
import {
  failuresOrByzantineOption,
  faultyOption,
  processesOption,
  roundsOption,
  valuesOption,
} from './options/model.js';
import { numberBetween, parseWholeNumber } from './options/number.js';
import { withQuestion } from './options/problem.js';
import { withRequirements } from './options/requirements.js';
import { shardOption } from './options/shard.js';
import { strategyOption } from './options/strategy.js';
import { type FoundProof, findProof, proofIn } from './proof/find-proof.js';
import { withUnreadInputNote } from './proof/standard-input.js';
import { reporterOption } from './reporters/report.js';

const HELP = `
Without a file, -n and -f select a chain to generate and check; without them, standard input
is read. With a proof, they select the model to check it in. With a chain, they complete its
model line or must match it, except that a chain which is written for any n is read for -n.
A range of -f is checked with n=f+2, or with each n of -n that is at least that.
With --failures byzantine, n ≤ 3f is impossible in any number of rounds. For n > 3f, give -r.
A chain in which ≈ leaves out links is a sketch. It exits with 0, so use --claim to grade.
`;

const EXAMPLES: readonly HelpExample[] = [
  ['Check a chain from a file or a pipe', 'generate -n 4 -f 2 | sameview check -'],
  ['Check one claim', 'check "alpha^0 ~ ... ~ alpha^1" -n 4 -f 1'],
  [
    'Check a proof for several sizes',
    'generate -n 3 -f 1 --format proof | sameview check - -f 1..8',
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
    .addOption(
      faultyOption(
        'maximum number of faulty processes (message-loss: lost messages per round), ' +
          'or a range such as 1..8',
      ).argParser(faultCountOrRange),
    )
    .addOption(roundsOption())
    .addOption(failuresOrByzantineOption())
    .addOption(valuesOption())
    .addOption(strategyOption('shortest'))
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

type GivenOptions = Omit<OrByzantine<CheckOptions>, keyof RangeOptions> & RangeOptions;

async function check(
  context: Context,
  paths: readonly string[],
  given: GivenOptions,
): Promise<Answer> {
  assertShardable(paths, given);
  const sizes = sizesOf(given);
  await noteUncheckedFaults(context, given, sizes);
  const options = {
    ...given,
    processes: sizes?.[0]?.n ?? given.processes,
    faulty: sizes?.[0]?.f ?? given.faulty,
  } as OrByzantine<CheckOptions>;
  const answers: Answer[] = [];
  for (const path of paths.length > 0 ? paths : [undefined]) {
    if (path !== undefined) await prepareForFile(context, options, path);
    const found = await findProof(context, 'check', path, options);
    if (path === undefined && found.file) await prepareForFile(context, options);
    const answer = await (sizes
      ? checkSizes(context, found.file, sizes, options)
      : checkFound(context, found, options));
    answers.push(found.file ? answer : withUnreadInputNote(answer, context));
  }
  return combineAnswers(answers as [Answer, ...Answer[]]);
}

/** @throws CommandError if --shard or --result does not fit the rest of the command line */
function assertShardable(paths: readonly string[], options: GivenOptions): void {
  if ((options.shard ?? options.result) === undefined) return;
  if (sizesOf(options))
    throw usageError('--shard and --result accept only one number of processes and failures');
  if (options.result === '-')
    throw usageError(
      '--result needs a file, not standard output',
      'name the file after the shard, as in --result out/3.json',
    );
  assertApplicable(options, 'shard');
  if (paths.length > 1) throw usageError('--shard and --result accept only one input file');
}

async function prepareForFile(
  { files, shell }: Context,
  options: GivenOptions,
  path = '-',
): Promise<void> {
  assertApplicable(options, 'file');
  if (path !== '-' && (await files.status(path).catch(() => undefined))?.kind === 'folder') {
    const replay = `sameview scenarios ${shellWord(path, shell)}`;
    const hint = `name the files in it, or if it holds scenarios, run: ${replay}`;
    throw new CommandError({ ...unreadable(path, 'it is a folder').diagnostic, hint });
  }
  if (options.result === undefined) return;
  await files.assertWritable(options.result);
  // Opening it now reveals whether another command writes to it during this check.
  await files.resultFile(options.result);
}

async function checkSizes(
  context: Context,
  opened: InputFile | undefined,
  sizes: readonly CheckedSize[],
  options: OrByzantine<CheckOptions>,
): Promise<Answer> {
  const reopen = opened && (await rereadable(opened));
  const answers: Answer[] = [];
  const noted = new Set<unknown>();
  const note: Context['note'] = async (text) => {
    if (!noted.has(text)) await context.note(text);
    noted.add(text);
  };
  for (const size of sizes) {
    const file = await reopen?.();
    const sized = withSize(options, size, proofIn(file, 'check', options));
    answers.push(await checkFound({ ...context, note }, proofIn(file, 'check', sized), sized));
  }
  const { sizesAnswer } = await import('../report/chain/sizes-answer.js');
  return sizesAnswer(answers, sizes, options);
}

/** Each kind of proof has its own checker, which is loaded only if it is needed. */
async function checkFound(
  context: Context,
  found: FoundProof<OrByzantine<CheckOptions>>,
  given: OrByzantine<CheckOptions>,
): Promise<Answer> {
  switch (found.kind) {
    case 'chain':
      return checkChainFile(found.file, found.options, context);
    case 'lemmas':
      return (await import('./check/proof-file.js')).check(found.file, found.options, context);
    case 'simplices':
      return (await import('./check/simplices-file.js')).check(found.file, found.options, context);
    case 'windows':
      return (await import('./byzantine.js')).check(found.file, given);
    case 'generated':
      return (await import('./check/generated-chain.js')).checkGeneratedChain(
        context,
        found.options,
      );
    case 'other': {
      const { file, diagnostic } = found;
      const expected = 'a chain, a proof, simplices or windows';
      return faultAnswer({ kind: 'invalid', file: file.name, expected, diagnostic });
    }
    case 'none':
      throw usageError(
        'nothing to check: pass a file, or -n and -f',
        'try "sameview check FILE", or "sameview check -n 3 -f 1" for a generated chain',
      );
  }
}
