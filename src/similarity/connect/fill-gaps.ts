import { Checker } from '../../kernel/chain/checker.js';
import type { Accepted } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { type Diagnostic, namingInstance } from '../../support/input/diagnostic.js';
import { abbreviated, grouped } from '../../support/text/count.js';
import { scaleProgress, type Work } from '../../support/work.js';
import { type Chain, Walk } from '../chain/chain.js';
import { length } from '../chain/derivation.js';
import type { Connection, Connector } from './connector.js';
import { explainNoChain, type NoChain } from './explain.js';
import type { WrittenGap } from './written-gap.js';

/*
 * A sketch is a chain with gaps. It is checked in three passes: `StepCheck` checks the author's
 * links and lists the gaps, `decideGaps` finds out whether a chain fills each gap, and
 * `checkFilled` passes those chains to the kernel. The first two are quick, so a false step never
 * waits for a long gap.
 */

/** A step of a sketch whose links are left out. */
export interface Gap extends WrittenGap {
  readonly from: Execution;
  readonly to: Execution;
  /** The index of `to` among the author's executions. */
  readonly index: number;
}

export interface DecidedGap extends Gap {
  readonly connection: Connection;
  /** Why there is no chain, unless there is one. */
  readonly noChain: NoChain | undefined;
}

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

/** @param first the number of the first process in messages */
export function* decideGaps(
  connector: Connector,
  gaps: readonly Gap[],
  first: number,
): Work<DecidedGap[]> {
  const decided: DecidedGap[] = [];
  for (const [i, gap] of gaps.entries()) {
    const { from, to, names: ends = gap.ends } = gap;
    yield i / gaps.length;
    const connection = yield* scaleProgress(connector.connect(from, to), i / gaps.length, 1);
    const noChain =
      connection.kind === 'connected'
        ? undefined
        : explainNoChain(connection, connector.model, { ends, first });
    decided.push({ ...gap, connection, noChain });
  }
  return decided;
}

/** The sketch that a chain is if all its gaps are connected. Their chains are built on demand. */
export function sketchOf(
  { model, start, end, links: steps }: Accepted,
  decided: readonly DecidedGap[],
  first: number,
): Sketch {
  const gaps = decided.map(({ connection, noChain: _, ...gap }) => ({
    ...gap,
    get chain(): Chain {
      if (connection.kind !== 'connected') throw new Error('a sketch has a gap without a chain');
      return connection.chain;
    },
  }));
  return {
    kind: 'sketch',
    model,
    first,
    start,
    end,
    gaps,
    get links(): bigint {
      return gaps.reduce((sum, it) => sum + length(it.chain.derivation) - 1n, BigInt(steps));
    },
  };
}

/** The maximum number of links in all gaps together. A link takes longer with many processes. */
function maxFilledLinks({ n }: Model): number {
  return Math.floor(2e9 / Math.max(n, 40));
}

/**
 * Passes every link in the gaps of a sketch to the kernel, and yields the share that is done.
 * Returns an error if there are too many, as soon as the lengths of the first gaps show that.
 * @param share the part of `maxFilledLinks` that the caller has time for
 */
export function* checkFilled({ model, gaps }: Sketch, share = 1): Work<Diagnostic | undefined> {
  const limit = Math.floor(share * maxFilledLinks(model));
  let total = 0;
  for (const gap of gaps) {
    total += Number(length(gap.chain.derivation));
    if (total > limit) return tooLong(gap, limit);
    yield 0;
  }
  let done = 0;
  for (const gap of gaps) {
    const start = done;
    done += Number(length(gap.chain.derivation));
    yield* scaleProgress(checkGap(model, gap), start / total, done / total);
  }
  return undefined;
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
