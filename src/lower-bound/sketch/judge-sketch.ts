import { type Diagnostic, namingInstance, type Position } from '../../input/diagnostic.js';
import type { TextSource } from '../../input/input.js';
import { Checker } from '../../kernel/chain/checker.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { abbreviated, grouped } from '../../text/count.js';
import { runToEnd, scaleProgress, type Work } from '../../work.js';
import { type Chain, Walk } from '../chain/chain.js';
import {
  type ChainFault,
  ChainJudge,
  type ChainJudgement,
  type FaultyChain,
  type Gap,
  MAX_KEPT,
} from '../chain/check/chain-judge.js';
import type { ChainDemands } from '../chain/check/demands.js';
import { length } from '../chain/derivation.js';
import { Connector } from '../connect/connector.js';
import { explainNoChain } from '../connect/explain.js';

/*
 * A sketch is a chain with gaps. It is checked in three passes: `ChainJudge` checks the author's
 * links and lists the gaps, `fillGaps` builds a chain for each gap, and `checkFilled` passes those
 * chains to the kernel. The first two are quick, so a false step never waits for a long gap.
 */

export interface FilledGap extends Gap {
  readonly chain: Chain;
}

/** A chain with gaps whose steps all hold. It is no proof, because its author left out links. */
export interface Sketch {
  readonly kind: 'sketch';
  readonly model: Model;
  /** The number of the first process in the text. */
  readonly first: number;
  readonly start: Execution;
  readonly end: Execution;
  /** The number of links, with the gaps filled. */
  readonly links: bigint;
  readonly gaps: readonly FilledGap[];
}

/** `undecided` means that no step is known to be false, but a gap is beyond the limits. */
export type SketchJudgement =
  | ChainJudgement
  | Sketch
  | { readonly kind: 'undecided'; readonly diagnostic: Diagnostic };

/** Like `judgeChain`, but fills each gap with links, which the kernel checks. */
export async function judgeSketch(
  chunks: TextSource,
  demands: ChainDemands,
  all = false,
): Promise<SketchJudgement> {
  const judge = new ChainJudge(demands, all, []);
  return runToEnd(checkFilled(runToEnd(fillGaps(judge, await judge.read(chunks)))));
}

/** Decides the gaps that a judge has assumed. Their chains are not checked yet. */
export function* fillGaps(judge: ChainJudge, assumed: ChainJudgement): Work<SketchJudgement> {
  const { gaps = [] } = judge;
  if (gaps.length === 0) return assumed;
  const [{ model }, { first = 0 }] = [judge.checker, assumed];
  const connector = new Connector(model);
  const [filled, faults]: [FilledGap[], ChainFault[]] = [[], []];
  let undecided: Diagnostic | undefined;
  for (const [i, gap] of gaps.entries()) {
    const { from, to, at, ends } = gap;
    yield i / gaps.length;
    const connection = yield* scaleProgress(connector.connect(from, to), i / gaps.length, 1);
    if (connection.kind === 'connected') {
      filled.push({ ...gap, chain: connection.chain });
      continue;
    }
    const { code, ...explanation } = explainNoChain(connection, model, { ends, first });
    if (code === 'chain.too-large') undecided ??= namingInstance({ code, at, ...explanation });
    else faults.push({ kind: 'demand', at, fault: { code, path: [], ...explanation } });
  }
  if (assumed.kind === 'faulty' || faults.length > 0) return withFaults(judge, assumed, faults);
  if (undecided) return { kind: 'undecided', diagnostic: undecided };
  const { start, end, links: steps } = assumed.verdict;
  const links = filled.reduce((sum, it) => sum + length(it.chain.derivation) - 1n, BigInt(steps));
  return { kind: 'sketch', model, first, start, end, links, gaps: filled };
}

/** Adds the false gaps to a judgement. Its counts are about the links that the author wrote. */
function withFaults(
  judge: ChainJudge,
  assumed: ChainJudgement,
  falseGaps: readonly ChainFault[],
): FaultyChain {
  const own = assumed.kind === 'faulty' ? assumed : undefined;
  const all = [...falseGaps, ...(own?.faults ?? [])].sort((a, b) => order(placeOf(a), placeOf(b)));
  const faults = all.slice(0, judge.all ? MAX_KEPT : 1) as [ChainFault, ...ChainFault[]];
  const links = (assumed.kind === 'faulty' ? assumed : assumed.verdict).links - judge.gaps!.length;
  return {
    kind: 'faulty',
    ...(assumed.first && { first: assumed.first }),
    model: judge.checker.model,
    faults,
    more: judge.all ? (own?.more ?? 0) + all.length - faults.length : 0,
    links,
    right: own?.right ?? links,
  };
}

function placeOf(fault: ChainFault): Position {
  return fault.kind === 'unreadable' ? fault.diagnostic.at! : fault.at;
}

function order(a: Position, b: Position): number {
  return (a.instance ?? 0) - (b.instance ?? 0) || a.line - b.line || a.column - b.column;
}

/** The maximum number of links in all gaps together. A link takes longer with many processes. */
function maxFilledLinks({ n }: Model): number {
  return Math.floor(2e9 / Math.max(n, 40));
}

/**
 * Passes every link in the gaps of a sketch to the kernel, and yields the share that is done.
 * @param share the part of `maxFilledLinks` that the caller has time for
 */
export function* checkFilled(judgement: SketchJudgement, share = 1): Work<SketchJudgement> {
  if (judgement.kind !== 'sketch') return judgement;
  const limit = Math.floor(share * maxFilledLinks(judgement.model));
  let total = 0;
  for (const gap of judgement.gaps) {
    total += Number(length(gap.chain.derivation));
    if (total > limit) return { kind: 'undecided', diagnostic: tooLong(gap, limit) };
  }
  let done = 0;
  for (const gap of judgement.gaps) {
    const start = done;
    done += Number(length(gap.chain.derivation));
    yield* scaleProgress(checkGap(judgement.model, gap), start / total, done / total);
  }
  return judgement;
}

/** The number of links between progress reports. */
const PROGRESS_INTERVAL = 1 << 10;

/** The chain is not trusted, so the kernel gets both ends from the author. */
function* checkGap(model: Model, { from, to, chain }: FilledGap): Work<void> {
  const [checker, walk] = [new Checker(model), new Walk(chain)];
  const links = Number(length(chain.derivation));
  checker.push(from);
  for (let link = 1; link <= links; link++) {
    const { execution, witness } = walk.next()!;
    if (checker.push(link < links ? execution : to, witness))
      throw new Error(`the kernel rejected link ${link} of a filled gap`);
    if (link % PROGRESS_INTERVAL === 1) yield link / links;
  }
}

function tooLong({ at, ends, chain }: FilledGap, limit: number): Diagnostic {
  const links = abbreviated(length(chain.derivation));
  return namingInstance({
    code: 'chain.too-large',
    at,
    message:
      `filling ${ends.join(' ≈ ')} takes ${links} links, but at most ${grouped(limit)} are ` +
      'checked in all gaps together',
    hint: 'use fewer processes or rounds, or write a proof with lemmas, which has no such limit',
  });
}
