import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import { forcedValue } from '../../kernel/chain/problem.js';
import type { Accepted, Rejected } from '../../kernel/chain/verdict.js';
import { type Model, modelFault } from '../../kernel/model/model.js';
import {
  ChainJudge,
  type ChainJudgement,
  type FaultyChain,
  isUnparsed,
} from '../../lower-bound/chain/check/chain-judge.js';
import { claimOf } from '../../lower-bound/chain/check/demands.js';
import { explainFaults } from '../../lower-bound/chain/check/explain-fault.js';
import type { Sketch, SketchJudgement } from '../../lower-bound/sketch/judge-sketch.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { briefExecution } from '../../model/notation/notation.js';
import type { Answer } from '../../report/answer.js';
import {
  allFaultsAnswer,
  faultAnswer,
  firstFaultAnswer,
  provenAnswer,
} from '../../report/chain/check-answer.js';
import { ONLY_STANDARD_VALIDITY } from '../../report/chain/conclusion.js';
import { sketchAnswer } from '../../report/chain/sketch.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/context.js';
import type { InputFile } from '../framework/input.js';
import { perform } from '../framework/perform.js';
import { requirementsFrom } from '../options/requirements.js';
import { withBetweenHint } from './between-hint.js';
import { allowsGaps, type CheckFile, type CheckOptions, poolFor } from './options.js';
import { saveResult } from './result-file.js';

/** Checks a chain, or a shard of one, while reading it. */
export const checkChain: CheckFile = async (source, options, context) => {
  const file = source.name;
  const { claim, shard, question } = options;
  const demands = { ...requirementsFrom(options), claim };
  const judge = new ChainJudge(demands, options.all ?? false, allowsGaps(options) ? [] : undefined);
  const written = await checkFileContents(context, source, judge, options);
  const { problem } = (written.kind === 'accepted' ? written.verdict.model : written.model) ?? {};
  if (problem && (shard ?? options.result) !== undefined)
    throw usageError('a chain that states a problem cannot be checked in shards');
  const judgement = judge.gaps?.length ? await checkGaps(context, judge, written) : written;
  if (judgement.kind === 'undecided')
    return faultAnswer({ ...judgement, kind: 'incomplete', file });
  if (judgement.kind === 'faulty') return faultyAnswer(context, file, judge, judgement, options);
  const { first } = judgement;
  const chain = judgement.kind === 'sketch' ? judgement : judgement.verdict;
  const [{ model }, links] = [chain, Number(chain.links)];
  const diagnostic = question.isByzantine && faultyVoteError(chain, first);
  if (diagnostic) return faultAnswer({ kind: 'rejected', file, diagnostic, model, links });
  if (chain.kind === 'sketch') return sketchAnswer(file, chain);
  await saveResult(context, options, model, chain);
  return provenAnswer(file, { ...chain, shard, question }, first, options.why);
};

/** The generators are loaded only for a sketch, so that they do not slow down every start. */
async function checkGaps(
  context: Context,
  judge: ChainJudge,
  written: ChainJudgement,
): Promise<SketchJudgement> {
  const { checkFilled, fillGaps } = await import('../../lower-bound/sketch/judge-sketch.js');
  const filled = await perform(context, { doing: 'filling gaps' }, fillGaps(judge, written));
  return perform(context, { doing: 'checking gaps' }, checkFilled(filled));
}

async function faultyAnswer(
  context: Context,
  file: string,
  { demands, gaps = [] }: ChainJudge,
  judgement: FaultyChain,
  options: CheckOptions,
): Promise<Answer> {
  const { hints, all } = options;
  const { model, faults, right: links, first } = judgement;
  const diagnostics = explainFaults(judgement, demands, hints);
  const [fault, diagnostic] = [faults[0], diagnostics[0]!];
  if (model === undefined || (!all && isUnparsed(judgement)))
    return faultAnswer({ kind: 'invalid', file, expected: 'a chain', diagnostic });
  if (all) return allFaultsAnswer(file, judgement, diagnostics);
  await saveResult(context, options, model, diagnostic);
  const isExplained = hints === 'all' && fault.kind === 'rejected' && !fault.isGap;
  const rejected = isExplained ? fault.rejected : undefined;
  const hinted = withBetweenHint(diagnostic, rejected, { model, first }, context.shell);
  const result = {
    file,
    diagnostic: { ...hinted, ...validityHint(rejected, model) },
    model,
    links,
  };
  return firstFaultAnswer({ ...result, isSketch: gaps.length > 0 }, rejected, first);
}

/** Standard validity allows more ends than the textbook's α^0 and α^n. */
function validityHint(rejected: Rejected | undefined, model: Model): { readonly hint?: string } {
  if (model.problem || !rejected?.execution || !rejected.fault.code.startsWith('claim.')) return {};
  const standard = { ...model, problem: { validity: 'unanimous' } } as const;
  const forced = modelFault(standard) ? undefined : forcedValue(standard, rejected.execution);
  if (rejected.fault.code === 'claim.end')
    return forced === 1 ? { hint: `the chain ${ONLY_STANDARD_VALIDITY}` } : {};
  const hint =
    'under standard validity (--problem consensus), either end may be any execution whose ' +
    'inputs are all equal';
  return forced === undefined ? {} : { hint };
}

/**
 * A chain for crashes also holds for Byzantine failures, with one exception. Commit validity forces
 * an abort if any input is 0, but the input of a Byzantine process does not count.
 */
function faultyVoteError(
  { model, start, end }: Accepted | Sketch,
  first = 0,
): Diagnostic | undefined {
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
  judge: ChainJudge,
  options: CheckOptions,
): Promise<ChainJudgement> {
  // A pipe stays on one thread, so that an error is reported without waiting for more input.
  const status = path === '-' ? undefined : await context.files.status(path).catch(() => undefined);
  const isLarge = status?.kind === 'file' && status.size >= PARALLEL_THRESHOLD_BYTES;
  const pool = isLarge ? await poolFor(context, options) : undefined;
  if (pool === undefined) return judge.read(input);
  const { judgeInBlocks } = await import('../../lower-bound/chain/parallel/judge-in-blocks.js');
  return judgeInBlocks(input, judge, pool).finally(() => pool.close());
}
