import { single } from '../draw/picture.js';
import { length } from '../lower-bound/chain/derivation.js';
import { excerpt } from '../lower-bound/chain/excerpt.js';
import type { Run } from '../run/run.js';
import { unfold } from '../run/unfold.js';
import { executionsOf } from './chain-steps.js';
import { type MakeExercise, sizeFor } from './exercise.js';
import { answersOf, listQuestion, processChoices } from './question.js';

/** One execution: what do some processes see of it (slides, Views)? */
export const seenBy: MakeExercise = ({ chain, random, difficulty, texts, disguise }) => {
  const { model, derivation } = chain;
  const at = random.belowBig(length(derivation) + 1n);
  const steps = disguise(excerpt(chain, at, at).steps);
  const run = unfold(steps[0]!.execution, model.rounds);
  const correct = run.events.flatMap((log, p) =>
    log.some((event) => event.kind === 'crash') ? [] : [p],
  );
  const viewers = random.shuffled(correct).slice(0, sizeFor(difficulty, [1, 2, 3]));
  const asked = viewers.toSorted((a, b) => a - b);
  const questions = asked.flatMap((p) =>
    Array.from({ length: model.rounds }, (_, i) =>
      listQuestion(
        texts.view.question(`p${p}`, i + 1),
        processChoices(model.n).toSpliced(p, 1),
        heardBy(run, p, i + 1).map((sender) => `p${sender}`),
      ),
    ),
  );
  return {
    given: `${executionsOf(steps)} ${asked.join()}`,
    title: texts.view.title,
    task: texts.view.task,
    get asked() {
      return single({ run, name: 'γ' });
    },
    get solved() {
      return single({ run, name: 'γ' }, { highlight: viewers[0] });
    },
    questions,
    answer: answersOf(questions, texts),
  };
};

/** The senders of the messages that a process receives in a round. */
export function heardBy(
  { events, messages }: Run,
  viewer: number,
  round: number,
): readonly number[] {
  return events[viewer]!.flatMap((event) =>
    event.kind === 'receive' ? [messages[event.message]!] : [],
  )
    .filter((it) => it.round === round)
    .map((it) => it.from);
}
