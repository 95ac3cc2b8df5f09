import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import type { Accepted } from '../../kernel/chain/verdict.js';
import { type ChainJudgement, judgeChain } from '../../lower-bound/chain/chain-judge.js';
import { type ChainDemands, claimOf } from '../../lower-bound/chain/demands.js';
import { explainFaults } from '../../lower-bound/chain/explain-fault.js';
import { briefExecution } from '../../lower-bound/chain/notation.js';
import { faultyIn } from '../../lower-bound/failures/omissions.js';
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
import { withBetweenHint } from './between-hint.js';
import { type CheckFile, type CheckOptions, poolFor } from './options.js';
import { saveResult } from './result-file.js';

/** Checks a chain, or a shard of one, while reading it. */
export const checkChain: CheckFile = async (source, options, context) => {
  const file = source.name;
  const { claim, shard, hints, all, question } = options;
  const demands = { ...requirementsFrom(options), claim };
  const judgement = await checkFileContents(context, source, demands, options);
  const { problem } =
    (judgement.kind === 'accepted' ? judgement.verdict.model : judgement.model) ?? {};
  if (problem && (shard ?? options.result) !== undefined)
    throw usageError('a chain that states a problem cannot be checked in shards');
  if (judgement.kind === 'accepted') {
    const { verdict, first } = judgement;
    const { model, links } = verdict;
    const diagnostic = question.isByzantine && faultyVoteError(verdict, first);
    if (diagnostic) return faultAnswer({ kind: 'rejected', file, diagnostic, model, links });
    await saveResult(context, options, model, verdict);
    return provenAnswer(file, { ...verdict, shard, question }, first, options.why);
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
  const hinted = withBetweenHint(diagnostic, rejected, { model, first }, context.shell);
  return firstFaultAnswer({ file, diagnostic: hinted, model, links }, rejected, first);
};

/**
 * A chain for crashes also holds for Byzantine failures, with one exception. Commit validity forces
 * an abort if any input is 0, but the input of a Byzantine process does not count.
 */
function faultyVoteError({ model, start, end }: Accepted, first = 0): Diagnostic | undefined {
  if (model.problem?.validity !== 'commit' || claimOf(model, start, end) !== 'bound')
    return undefined;
  const [code, aborting] = start.inputs.includes(0)
    ? (['claim.start', start] as const)
    : (['claim.end', end] as const);
  const faulty = faultyIn(aborting);
  if (aborting.inputs.some((input, p) => input === 0 && !faulty.has(p))) return undefined;
  return diagnosticOf(
    code,
    undefined,
    `validity forces no decision in ${briefExecution(aborting, first)}, ` +
      'because the input of a Byzantine process does not count',
    'extend the chain to an execution in which a correct process has input 0',
  );
}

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
