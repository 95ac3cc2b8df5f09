import { unfold } from '../events/unfold.js';
import type { Execution } from '../kernel/model/execution.js';
import type { Model } from '../kernel/model/model.js';
import { formatExecution } from '../lower-bound/chain/notation.js';
import {
  chainFile,
  executionsOf,
  questionSteps,
  randomSegment,
  renameSteps,
  sameEnds,
  witnessQuestion,
} from './chain-steps.js';
import { type MakeExercise, sizeFor } from './exercise.js';
import type { SheetTexts } from './texts/en.js';

/** Shows an execution and a list of changes, and asks students to draw the next execution. */
export const nextExecution: MakeExercise = (source) => {
  const { model, difficulty, texts } = source;
  const steps = renameSteps(randomSegment(source, 1));
  const [first, second] = [steps[0]!.execution, steps[1]!.execution];
  const solution = chainFile(model, steps);
  const words = texts.next;
  const change = words.change(changeWords(model, first, second, words));
  const instruction = sizeFor(difficulty, [
    words.write,
    words.draw,
    `${words.draw} ${texts.undrawn}`,
  ]);
  const questions = [witnessQuestion(words.question, model, first, second)];
  return {
    given: executionsOf(steps),
    title: words.title,
    task: `${change} ${instruction}`,
    quizTask: `γ_1 = \`${formatExecution(first)}\`. ${change}`,
    picture: questionSteps(model, steps, sizeFor(difficulty, [[], [1], [0, 1]])),
    questions,
    chain: {
      form: `${chainFile(model, steps.slice(0, 1))}~p? ?\n`,
      solution,
      // The last execution need not equal `second`, but must have the same inputs and messages.
      demands: { ...sameEnds(model, steps), to: undefined, lastMessages: second, mostLinks: 1 },
    },
  };
};

/**
 * Describes the changes that some process can observe, in inputs and in which messages are lost.
 */
function changeWords(
  model: Model,
  first: Execution,
  second: Execution,
  words: SheetTexts['next'],
): readonly string[] {
  const received = (execution: Execution) =>
    unfold(execution, model.rounds)
      .messages.filter((it) => !it.lost)
      .map(({ from, to, round }) => words.message(`p${from}`, `p${to}`, round!));
  const [before, after] = [received(first), received(second)];
  const inputs = second.inputs.flatMap((input, p) =>
    input === first.inputs[p] ? [] : [words.proposes(`p${p}`, input)],
  );
  const lost = before.filter((it) => !after.includes(it)).map(words.lost);
  const regained = after.filter((it) => !before.includes(it)).map(words.regained);
  return [...inputs, ...lost, ...regained];
}
