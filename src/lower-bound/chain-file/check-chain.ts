import { diagnosticOf, namingInstance } from '../../input/diagnostic.js';
import { type Input, openInput, type TextSource } from '../../input/input.js';
import { Reading } from '../../input/reading.js';
import type { Accepted } from '../../kernel/chain/verdict.js';
import { nameOrNotation } from '../../model/notation/textbook-name.js';
import { runToEnd, type TaskDescription, type Work } from '../../work.js';
import { ChainJudge, type JudgeOptions } from '../chain/check/chain-judge.js';
import { claimOf, suppliedModel } from '../chain/check/demands.js';
import { lookAhead } from '../chain/format/look-ahead.js';
import { parseChain } from '../chain/format/read.js';
import type { ReadResult } from '../chain/format/result.js';
import type { CheckPool } from '../chain/parallel/task.js';
import type { DecidedGap } from '../sketch/fill-gaps.js';
import type { ChainContents, CheckedChain } from './checked-chain.js';

export interface ChainCheckOptions extends Omit<JudgeOptions, 'assumesGaps'> {
  /**
   * What happens to a gap. `decide` finds out whether a chain fills it, and `check` also passes
   * that chain to the kernel.
   */
  readonly gaps: 'reject' | 'decide' | 'check';
  /** The part of the usual limit on filled links that the caller has time for. */
  readonly share?: number | undefined;
  /** The number of the first process in the messages about gaps, if it is not that of the text. */
  readonly shownFirst?: number | undefined;
  /** Runs long work, for a caller that shows progress or can be interrupted. */
  readonly perform?: (<T>(task: TaskDescription, work: Work<T>) => Promise<T>) | undefined;
  /** Threads that check a long chain ahead of the reader. */
  readonly pool?: CheckPool | undefined;
}

/**
 * Reads a chain in any format, and checks it. Whatever shows, expands, grades or reports a chain
 * file gets it from here, together with its status. A plain chain is checked while it is read.
 */
export async function checkChain(
  source: TextSource,
  options: ChainCheckOptions,
): Promise<CheckedChain> {
  const { input, whole } = await lookAhead(await openInput(source), suppliedModel(options));
  const judge = new ChainJudge({ ...options, assumesGaps: options.gaps !== 'reject' });
  judge.finish(await readInto(judge, input, options.pool));
  const { first, isStrict } = input.reading;
  const gaps = await decidedGaps(judge, first, options);
  for (const { noChain, ...gap } of gaps)
    if (noChain?.code === 'chain.not-connected')
      judge.rejectGap(gap, { ...noChain, code: noChain.code, path: [] });
  const contents = { first, demands: judge.demands, steps: judge.keeper?.steps ?? [], gaps };
  const judgement = judge.judgement(first);
  if (judgement.kind === 'faulty') {
    const holdsFromOne = async (): Promise<boolean> =>
      first === 0 && whole !== undefined && holdsWith(new Reading(isStrict, 1), whole, options);
    const { model } = judgement;
    return { ...contents, status: 'rejected', model, faulty: judgement, holdsFromOne };
  }
  const { verdict } = judgement;
  const { model, start, end } = verdict;
  if (gaps.length > 0) return withFilledGaps(verdict, contents, options);
  if (judge.isCut) return { ...contents, status: 'undecided', model, diagnostic: UNREAD };
  const status = claimOf(model, start, end) === 'bound' ? 'proof' : 'unfinished';
  return { ...contents, status, model, verdict };
}

const UNREAD = diagnosticOf('chain.too-large', undefined, 'only the start of the chain was read');

async function readInto(
  judge: ChainJudge,
  input: Input,
  pool: CheckPool | undefined,
): Promise<ReadResult> {
  if (pool === undefined) return parseChain(input, judge, suppliedModel(judge.options));
  const { judgeInBlocks } = await import('../chain/parallel/judge-in-blocks.js');
  return judgeInBlocks(input, judge, pool);
}

async function run<T>(options: ChainCheckOptions, doing: string, work: Work<T>): Promise<T> {
  return options.perform ? options.perform({ doing }, work) : runToEnd(work);
}

/** The generators are loaded only for a sketch, so that they do not slow down every start. */
async function decidedGaps(
  { gaps, statedModel }: ChainJudge,
  first: number,
  options: ChainCheckOptions,
): Promise<readonly DecidedGap[]> {
  if (gaps.length === 0) return [];
  const { decideGaps } = await import('../sketch/fill-gaps.js');
  const names = { first: options.shownFirst ?? first };
  const shown = gaps.map((gap) => {
    if (names.first === first) return gap;
    const ends = [nameOrNotation(gap.from, names), nameOrNotation(gap.to, names)] as const;
    return { ...gap, ends };
  });
  return run(options, 'filling gaps', decideGaps(statedModel!, shown, names.first));
}

/** @param verdict the verdict if all gaps hold, none of which is known to be false */
async function withFilledGaps(
  verdict: Accepted,
  contents: ChainContents,
  options: ChainCheckOptions,
): Promise<CheckedChain> {
  const known = { ...contents, model: verdict.model };
  const { at, noChain } = contents.gaps.find((it) => it.noChain) ?? {};
  if (noChain)
    return { ...known, status: 'undecided', diagnostic: namingInstance({ ...noChain, at }) };
  const { checkFilled, sketchOf } = await import('../sketch/fill-gaps.js');
  const sketch = sketchOf(verdict, contents.gaps, options.shownFirst ?? contents.first);
  const diagnostic =
    options.gaps === 'check'
      ? await run(options, 'checking gaps', checkFilled(sketch, options.share))
      : undefined;
  return diagnostic
    ? { ...known, status: 'undecided', diagnostic, sketch }
    : { ...known, status: 'sketch', sketch };
}

/** Whether every step of a text holds in another reading. */
async function holdsWith(
  reading: Reading,
  text: Uint8Array,
  options: ChainCheckOptions,
): Promise<boolean> {
  const gaps = options.gaps === 'reject' ? 'reject' : 'decide';
  const quickly = { ...options, gaps, all: false, keep: undefined, pool: undefined } as const;
  const { status } = await checkChain(await openInput(text, reading), quickly);
  return status !== 'rejected' && status !== 'undecided';
}
