import type { Plan, PlanStep } from './plan.js';
import type { PlanSegment } from './segments.js';

/** Whether this is the textbook's proof for consensus with crashes, in any order of processes. */
export function isTextbookPlan({ whole, steps }: Plan): boolean {
  const { rounds, problem, failures = 'crash' } = whole.chain.model;
  if (problem || failures !== 'crash' || rounds === 0 || steps.length !== rounds + 1) return false;
  const [base, ...others] = steps as readonly [PlanStep, ...PlanStep[]];
  return (
    steps
      .slice(0, -1)
      .every(({ segment }, i) => silences(segment, base.segment.process, rounds - i)) &&
    base.segment.level.links === BigInt(base.segment.receivers.length) &&
    base.segment
      .parts()
      .every((it) => it.level.isLink && it.isForwards && it.receivers.length === 1) &&
    others.every((step, i) => isDetourLoop(step, steps[i]!))
  );
}

/** Whether a step silences whoever would notice a change, makes it, restores them, and repeats. */
function isDetourLoop({ continues, signs, segment }: PlanStep, earlier: PlanStep): boolean {
  const [hiding, change, restoring, other] = signs.at(-1)!.repeats ?? [];
  if (continues !== earlier || !hiding || !change?.level.isLink || !restoring || other)
    return false;
  const [noticing = change.process, another] = change.receivers;
  return (
    another === undefined &&
    signs.length === (segment.kind === 'silence' ? 4 : 3) &&
    signs.every(({ cites }) => cites === undefined || cites === earlier) &&
    silences(hiding, noticing, change.round + 1) &&
    silences({ ...restoring, isForwards: !restoring.isForwards }, noticing, change.round + 1)
  );
}

function silences(segment: PlanSegment, process: number, round: number): boolean {
  return (
    segment.kind === 'silence' &&
    segment.isForwards &&
    segment.process === process &&
    segment.round === round
  );
}
