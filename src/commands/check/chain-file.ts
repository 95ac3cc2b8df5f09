import { checkChain } from '../../proof/check/check-chain.js';
import type { CheckedChain } from '../../proof/check/checked-chain.js';
import type { CheckPool } from '../../proof/check/parallel/task.js';
import type { CheckAnswer } from '../../report/answer.js';
import { withWarnings } from '../../report/answer.js';
import { faultAnswer, provenAnswer, withSizeNamed } from '../../report/chain/check-answer.js';
import { sketchAnswer } from '../../report/chain/sketch.js';
import { withReading } from '../../report/chain/statements.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import type { InputFile } from '../framework/input/input.js';
import { requirementsFrom } from '../options/requirements.js';
import { allowsGaps, type CheckFile, type CheckOptions, poolFor } from './options.js';
import { saveResult } from './result-file.js';
import { unprovenWarnings } from './unproven.js';

/** Checks a chain, or a shard of one, while reading it. */
export const checkChainFile: CheckFile = async (source, options, context) => {
  const { claim, shard, all } = options;
  const { requirements, ends } = requirementsFrom(options);
  const pool = await poolForFile(context, source, options);
  const checked = await checkChain(source.input, {
    requirements: { ...requirements, claim },
    ends,
    processes: options.size,
    all,
    gaps: allowsGaps(options) ? 'check' : 'reject',
    perform: (task, work) => perform(context, task, work),
    pool,
  }).finally(() => pool?.close());
  if (checked.model?.problem && (shard ?? options.result) !== undefined)
    throw usageError('a chain that states a problem cannot be checked in shards');
  if (
    checked.statements &&
    !checked.statements.isOneChain &&
    (shard ?? options.result) !== undefined
  )
    throw usageError(
      '--shard and --result require a chain that is written out',
      `run "sameview expand ${source.quoted}" first`,
    );
  const valid =
    checked.status === 'sketch' ? checked.sketch : 'verdict' in checked && checked.verdict;
  const warnings = valid ? unprovenWarnings(source, valid, options) : [];
  const answer = withWarnings(await answerFor(context, source, checked, options), warnings);
  const isResized = checked.requirements.replacesN && options.size === undefined;
  return isResized ? withSizeNamed(answer, { n: options.processes! }) : answer;
};

async function answerFor(
  context: Context,
  source: InputFile,
  checked: CheckedChain,
  options: CheckOptions,
): Promise<CheckAnswer> {
  const file = source.name;
  const { shard, question } = options;
  const { statements } = checked;
  if (checked.status === 'undecided')
    return faultAnswer({ kind: 'incomplete', file, diagnostic: checked.diagnostic });
  if (checked.status === 'rejected')
    return withReading(
      await (await import('./rejected-chain.js')).rejectedAnswer(context, source, checked, options),
      statements,
      options.why,
    );
  const { model, first } = checked;
  const chain = checked.status === 'sketch' ? checked.sketch : checked.verdict;
  if (chain.kind === 'sketch') return sketchAnswer(file, chain, { statements, why: options.why });
  await saveResult(context, options, model, chain);
  return provenAnswer(file, { ...chain, shard, question, statements }, first, options.why);
}

/** The file size in bytes above which threads save more time than they take to start. */
const PARALLEL_THRESHOLD_BYTES = 32e6;

async function poolForFile(
  context: Context,
  { path }: InputFile,
  options: CheckOptions,
): Promise<CheckPool | undefined> {
  // A pipe stays on one thread, so that an error is reported without waiting for much more input.
  const status = path === '-' ? undefined : await context.files.status(path).catch(() => undefined);
  const isLarge = status?.kind === 'file' && status.size >= PARALLEL_THRESHOLD_BYTES;
  return isLarge ? poolFor(context, options) : undefined;
}
