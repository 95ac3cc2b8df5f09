import type { Handle } from '../../draw/board/board.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { formatExecution } from '../../model/notation/notation.js';
import { type Chain, stepsFrom } from '../../similarity/chain/chain.js';
import { changesBetween } from '../../similarity/chain/changes-between.js';
import {
  type Derivation,
  type Lemma,
  type Link,
  length,
} from '../../similarity/chain/derivation.js';
import { PATH_NAMES } from '../../similarity/chain/name.js';
import { compare } from '../../similarity/link/comparison.js';
import { applyMove, renamed } from './move.js';

/**
 * A list of moves, each of which flips an input or drops or restores a message. A nested list
 * becomes a lemma of the chain.
 */
export type MovePlan = readonly (Handle | MovePlan)[];

/**
 * The chain from all 0 to all 1 in which every process in turn does what the reader did with p0.
 * The kernel finds the witnesses.
 */
export function ownChain(model: Model, turn: MovePlan): Chain {
  const start: Execution = { inputs: new Array(model.n).fill(0), crashes: [] };
  let run = start;
  const link = (move: Handle): Link => {
    const before = run;
    run = applyMove(model, before, move)!;
    const receiver = move.kind === 'message' ? move.to : undefined;
    const changes = changesBetween(before, run).map((it) =>
      it.kind === 'crash' ? { ...it, receiver } : it,
    );
    return { kind: 'link', changes, witness: compare(model, before, run).witnesses[0]! };
  };
  const lemma = (plan: MovePlan): Lemma => {
    const before = run;
    const parts = plan.map((it): Derivation => ('kind' in it ? link(it) : lemma(it)));
    const links = parts.reduce((sum, part) => sum + length(part), 0n);
    const effect = changesBetween(before, run);
    return { kind: 'lemma', title: 'your moves', length: links, effect, parts: () => parts };
  };
  const turns = start.inputs.map((_, i) => planFor(turn, (p) => (p + i) % model.n));
  return { model, start, derivation: lemma(turns), ...PATH_NAMES };
}

function planFor(plan: MovePlan, name: (p: number) => number): MovePlan {
  return plan.map((it) => ('kind' in it ? renamed(it, name) : planFor(it, name)));
}

/** Reverses a plan. Each move is its own inverse. */
export function backwards(plan: MovePlan): MovePlan {
  return plan.map((it) => ('kind' in it ? it : backwards(it))).reverse();
}

/** Formats a crash-model chain as a file for `check`. */
export function chainFile(chain: Chain): string {
  const { n, f, rounds } = chain.model;
  const lines = Array.from(
    stepsFrom(chain),
    ({ execution, witness }) =>
      `${witness === undefined ? '' : `~p${witness} `}${formatExecution(execution)}`,
  );
  return [
    'sameview/chain 1',
    `n=${n} f=${f} rounds=${rounds}`,
    '# To check it: sameview check FILE',
    ...lines,
    '',
  ].join('\n');
}
