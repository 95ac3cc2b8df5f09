import type { Piece } from './pieces.js';
import type { Plan, PlanStep } from './plan.js';

/** Whether this is the textbook's proof for consensus with crashes, in any order of processes. */
export function isTextbookPlan({ whole, steps }: Plan): boolean {
  const { rounds, problem, failures = 'crash' } = whole.chain.model;
  if (problem || failures !== 'crash' || rounds === 0 || steps.length !== rounds + 1) return false;
  const [base, ...others] = steps as readonly [PlanStep, ...PlanStep[]];
  return (
    steps.slice(0, -1).every(({ piece }, i) => silences(piece, base.piece.process, rounds - i)) &&
    base.piece.level.links === BigInt(base.piece.receivers.length) &&
    base.piece
      .parts()
      .every((it) => it.level.isLink && it.isForwards && it.receivers.length === 1) &&
    others.every((step, i) => isDetourLoop(step, steps[i]!))
  );
}

/** Whether a step silences whoever would notice a change, makes it, restores them, and repeats. */
function isDetourLoop({ continues, signs, piece }: PlanStep, earlier: PlanStep): boolean {
  const [hiding, change, restoring, other] = signs.at(-1)!.repeats ?? [];
  if (continues !== earlier || !hiding || !change?.level.isLink || !restoring || other)
    return false;
  const [noticing = change.process, another] = change.receivers;
  return (
    another === undefined &&
    signs.length === (piece.kind === 'silence' ? 4 : 3) &&
    signs.every(({ cites }) => cites === undefined || cites === earlier) &&
    silences(hiding, noticing, change.round + 1) &&
    silences({ ...restoring, isForwards: !restoring.isForwards }, noticing, change.round + 1)
  );
}

function silences(piece: Piece, process: number, round: number): boolean {
  return (
    piece.kind === 'silence' &&
    piece.isForwards &&
    piece.process === process &&
    piece.round === round
  );
}
