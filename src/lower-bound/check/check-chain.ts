import { once } from '../../collections/lazy.js';
import { isIncomplete } from '../../input/code-kinds.js';
import { diagnosticOf, namingInstance } from '../../input/diagnostic.js';
import { openInput, type TextSource } from '../../input/input.js';
import { Reading } from '../../input/reading.js';
import type { Accepted } from '../../kernel/chain/verdict.js';
import { nameOrNotation } from '../../model/notation/textbook-name.js';
import { runToEnd, type TaskDescription, type Work } from '../../work.js';
import type { Connector } from '../connect/connector.js';
import type { DecidedGap } from '../connect/fill-gaps.js';
import type { FaultyChain } from '../faults/faults.js';
import { type ChainPreview, lookAhead } from '../read/look-ahead.js';
import { parseChain } from '../read/read.js';
import type { ReadResult } from '../read/result.js';
import { claimOf, suppliedModel } from '../requirements/requirements.js';
import type { StatementsSummary } from '../statements/statements-chain.js';
import { ChainJudge, type JudgeOptions } from './chain-judge.js';
import type { ChainContents, CheckedChain } from './checked-chain.js';
import type { CheckPool } from './parallel/task.js';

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
  const preview = await lookAhead(await openInput(source), suppliedModel(options));
  const { reading } = preview.input;
  const judge = new ChainJudge({ ...options, assumesGaps: options.gaps !== 'reject' });
  // The generators are loaded only if they are needed, so that they do not slow down every start.
  const connector = once(async () => {
    const { Connector } = await import('../connect/connector.js');
    return new Connector(judge.checker.model);
  });
  const { outcome, summary } = await readInto(judge, preview, connector, options);
  const { first, isStrict } = reading;
  if (outcome.kind !== 'faulty') judge.finish(outcome);
  const gaps =
    judge.gaps.length > 0 ? await decidedGaps(judge, await connector(), first, options) : [];
  const { requirements, definitions, keeper } = judge;
  const contents = {
    first,
    requirements,
    steps: keeper?.steps ?? [],
    gaps,
    definitions,
    statements: summary,
  };
  const judgement = outcome.kind === 'faulty' ? outcome : judge.judgement(first);
  if (judgement.kind === 'faulty') {
    const { model } = judgement;
    const [fault] = judgement.faults;
    if (model && fault.kind === 'unreadable' && isIncomplete(fault.diagnostic.code))
      return { ...contents, status: 'undecided', model, diagnostic: fault.diagnostic };
    const { whole } = preview;
    const holdsFromOne = async (): Promise<boolean> =>
      first === 0 && whole !== undefined && holdsWith(new Reading(isStrict, 1), whole, options);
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

/** Passes the chain's steps to the judge, as they are written or as its statements give them. */
async function readInto(
  judge: ChainJudge,
  { input, hasStatements }: ChainPreview,
  connector: () => Promise<Connector>,
  options: ChainCheckOptions,
): Promise<{ readonly outcome: ReadResult | FaultyChain; readonly summary?: StatementsSummary }> {
  const { pool, all = false } = options;
  const parsed =
    pool && !hasStatements
      ? await (await import('./parallel/read-in-blocks.js')).judgeInBlocks(input, judge, pool)
      : await parseChain(input, judge, suppliedModel(options), hasStatements);
  if (parsed.kind !== 'statements') return { outcome: parsed };
  if (judge.isOver) return { outcome: { kind: 'stopped', at: parsed.end } };
  judge.definitions = parsed.definitions;
  const { feedStatements } = await import('../statements/statements-chain.js');
  const { requirements } = judge;
  const request = {
    sink: judge,
    reading: input.reading,
    connector: await connector(),
    requirements,
    all,
  };
  return run(options, 'checking statements', feedStatements(parsed, request));
}

async function run<T>(options: ChainCheckOptions, doing: string, work: Work<T>): Promise<T> {
  return options.perform ? options.perform({ doing }, work) : runToEnd(work);
}

/** Decides the gaps that the judge has assumed, and tells it about the false ones. */
async function decidedGaps(
  judge: ChainJudge,
  connector: Connector,
  first: number,
  options: ChainCheckOptions,
): Promise<readonly DecidedGap[]> {
  const { decideGaps } = await import('../connect/fill-gaps.js');
  const names = { first: options.shownFirst ?? first };
  const shown = judge.gaps.map((gap) => {
    if (names.first === first) return gap;
    const ends = [nameOrNotation(gap.from, names), nameOrNotation(gap.to, names)] as const;
    return { ...gap, ends, names: ends };
  });
  const gaps = await run(options, 'filling gaps', decideGaps(connector, shown, names.first));
  for (const { noChain, ...gap } of gaps)
    if (noChain?.code === 'chain.not-connected')
      judge.rejectGap(gap, { ...noChain, code: noChain.code, path: [] });
  return gaps;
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
  const { checkFilled, sketchOf } = await import('../connect/fill-gaps.js');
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
