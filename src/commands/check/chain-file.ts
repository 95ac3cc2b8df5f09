import { type ChainJudgement, judgeChain } from '../../lower-bound/chain/chain-judge.js';
import type { ChainDemands } from '../../lower-bound/chain/demands.js';
import { explainFaults } from '../../lower-bound/chain/explain-fault.js';
import {
  allFaultsAnswer,
  faultAnswer,
  firstFaultAnswer,
  provenAnswer,
} from '../../report/chain/check-answer.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/context.js';
import type { InputFile } from '../framework/input.js';
import { requirementsFrom } from '../options/requirements.js';
import { type CheckFile, type CheckOptions, poolFor } from './options.js';
import { saveResult } from './result-file.js';

/** Checks a chain, or a shard of one, while reading it. */
export const checkChain: CheckFile = async (source, options, context) => {
  const file = source.name;
  const { claim, shard, hints, all, isByzantine } = options;
  const demands = { ...requirementsFrom(options), claim };
  const judgement = await checkFileContents(context, source, demands, options);
  const { problem } =
    (judgement.kind === 'accepted' ? judgement.verdict.model : judgement.model) ?? {};
  if (problem && (shard ?? options.result) !== undefined)
    throw usageError('a chain that states a problem cannot be checked in shards');
  if (judgement.kind === 'accepted') {
    const { verdict, first } = judgement;
    await saveResult(context, options, verdict.model, verdict);
    return provenAnswer(file, { ...verdict, shard, isByzantine }, first, options.why);
  }
  const { model, faults, right: links, first } = judgement;
  const diagnostics = explainFaults(judgement, demands, hints);
  const [fault, diagnostic] = [faults[0], diagnostics[0]!];
  // An execution that does not fit the model is rejected; any other bad data is unreadable.
  const isChecked = all || fault.kind !== 'unreadable' || diagnostic.code.startsWith('execution.');
  if (model === undefined || !isChecked)
    return faultAnswer({ kind: 'invalid', file, expected: 'a chain', diagnostic });
  if (all) return allFaultsAnswer(file, judgement, diagnostics);
  await saveResult(context, options, model, diagnostic);
  const rejected = hints === 'all' && fault.kind === 'rejected' ? fault.rejected : undefined;
  return firstFaultAnswer({ file, diagnostic, model, links }, rejected, first);
};

/** The file size in bytes above which threads save more time than they take to start. */
const PARALLEL_THRESHOLD_BYTES = 32e6;

async function checkFileContents(
  context: Context,
  { path, input }: InputFile,
  demands: ChainDemands,
  options: CheckOptions,
): Promise<ChainJudgement> {
  // A pipe stays on one thread, so that an error is reported without waiting for more input.
  const status = path === '-' ? undefined : await context.files.status(path).catch(() => undefined);
  const isLarge = status?.kind === 'file' && status.size >= PARALLEL_THRESHOLD_BYTES;
  const pool = isLarge ? await poolFor(context, options) : undefined;
  if (pool === undefined) return judgeChain(input, demands, options.all);
  const { judgeInBlocks } = await import('../../lower-bound/chain/parallel/judge-in-blocks.js');
  return judgeInBlocks(input, demands, options.all ?? false, pool).finally(() => pool.close());
}
