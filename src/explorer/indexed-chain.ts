import type { Model } from '../kernel/model/model.js';
import { textbookNameOf } from '../model/notation/textbook-name.js';
import { ProofLevel } from '../proof/levels/level.js';
import type { Chain } from '../similarity/chain/chain.js';
import type { NumberedStep } from '../similarity/chain/excerpt.js';
import type { Milestone, PositionRange } from './position.js';

/** A chain, or part of one, whose executions can be looked up by number. */
export interface IndexedChain extends PositionRange {
  readonly model: Model;
  readonly whole: ProofLevel;
  /** The positions of α^0, α^1 … between the outermost parts. */
  readonly milestones: readonly Milestone[];
  readonly at: (index: bigint) => NumberedStep;
}

/** Indexes a chain of any length, whose first execution has the number `first`. */
export function indexChain(chain: Chain, first = 0n): IndexedChain {
  const whole = new ProofLevel(chain, first);
  const parts = Array.from({ length: whole.size || 1 }, (_, i) => whole.descend([i]));
  const milestones = [endsOf(whole)[0], ...parts.map((it) => endsOf(it)[1])].flatMap(
    ({ index, execution }) => {
      const name = execution.crashes.length === 0 && textbookNameOf(execution);
      return name ? { index, name } : [];
    },
  );
  const at = (index: bigint): NumberedStep => endsOf(whole.link(index))[index > first ? 1 : 0];
  return { model: chain.model, first, last: whole.to, whole, milestones, at };
}

/** The two ends of a level, with their author's or the textbook's names if they have any. */
export function endsOf(level: ProofLevel): readonly [NumberedStep, NumberedStep] {
  const { from, to, first, last, witness } = level;
  const [start, end] = [first, last].map((it) => level.nameOf(it) ?? textbookNameOf(it));
  return [
    { index: from, execution: first, witness: undefined, name: start },
    { index: to, execution: last, witness, name: end },
  ];
}
