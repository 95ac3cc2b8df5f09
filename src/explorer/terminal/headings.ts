import type { ProofLevel } from '../../proof/levels/level.js';
import { inputTitle, stepHeading } from '../../proof/levels/move-words.js';
import type { Plan } from '../../proof/plan/plan.js';
import { headingOf, unheardIn } from '../../proof/plan/plan-words.js';
import { once } from '../../support/collections/lazy.js';
import { DEFAULT_NAMES, processName } from '../../support/text/names.js';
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
  const plan = once(() => shownPlan(subject));
  return (level) => {
    const title = titleOf(level, names);
    if (level.isLink || level.parent === undefined) return title;
    const { action } = level;
    if (plan() && action.kind === 'input')
      return inputHeading(level, processName(names, action.process), plan()!);
    const instance = plan()?.instanceAt(level);
    return instance
      ? headingOf(instance.step, names, instance.segment)
      : (moves()?.headingOf(level) ?? title);
  };
}

/** Returns the heading for one input's change. The last step has one turn for each input. */
function inputHeading(turn: ProofLevel, process: string, { steps, instanceAt }: Plan): string {
  const last = steps.at(-1)!;
  const opening = last.segment.parts().find((it) => it.level.from === turn.from);
  const isUnheard =
    unheardIn(last) !== undefined && opening && instanceAt(opening.level)?.step === last.continues;
  return stepHeading(last.number, isUnheard ? inputTitle(process) : `change ${process}’s input`);
}
