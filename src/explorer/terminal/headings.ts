import type { ProofLevel } from '../../proof/levels/level.js';
import { stepHeading } from '../../proof/levels/move-words.js';
import { headingOf } from '../../proof/plan/plan-words.js';
import { once } from '../../support/collections/lazy.js';
import { DEFAULT_NAMES, processName } from '../../support/text/names.js';
import { runToEnd } from '../../support/work.js';
import type { ChainSubject } from '../subject/subject.js';
import { shownPlan } from '../tour/embedded-plan.js';
import { movesOf } from '../tour/moves.js';
import { titleOf } from '../views/level-reasons.js';

/** Titles each level. One that follows a step of the proof's figure gets that step's heading. */
export function headingsOf(
  subject: ChainSubject,
  whole: ProofLevel,
): (level: ProofLevel) => string {
  const names = subject.names ?? DEFAULT_NAMES;
  const moves = once(() => movesOf(subject, whole, names));
  const plan = once(() => runToEnd(shownPlan(subject)));
  return (level) => {
    const title = titleOf(level, subject);
    if (level.isLink || level.parent === undefined) return title;
    const { action } = level;
    if (action.kind === 'input') {
      // This level starts before its process is silenced, so "nobody hears it now" would be false.
      const step = plan()?.steps.at(-1)?.number ?? moves()?.inputStep;
      const change = `change ${processName(names, action.process)}’s input`;
      if (step !== undefined) return stepHeading(step, change);
    }
    const instance = plan()?.instanceAt(level);
    return instance
      ? headingOf(instance.step, names, instance.segment)
      : (moves()?.headingOf(level) ?? title);
  };
}
