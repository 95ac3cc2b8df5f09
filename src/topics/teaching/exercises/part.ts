import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { modelText } from '../../../model/variant.js';
import { once } from '../../../support/collections/lazy.js';
import type { Exercise, ExerciseSource } from '../exercise.js';
import { type ChainTask, isAlgorithmTask } from '../grading/assignment.js';
import { isNamedPart, type PartTask } from '../tasks/task-list.js';
import { chainFile, typedExecution } from './chain-steps.js';
import { MAX_PRINTED_LINKS, modelSolution } from './model-solution.js';
import { chainOnPaper, linedTask } from './part-on-paper.js';

type SheetSource = Pick<ExerciseSource, 'texts' | 'firstInChains'>;

/** A part as a worksheet prints it. It draws nothing at random, so all variants share it. */
export function partExercise(task: PartTask, sheet: SheetSource): Exercise {
  const { part, name, text } = task;
  const { texts } = sheet;
  const isSetElsewhere = text === '';
  const withoutForm = (answer: string): Omit<Exercise, 'title'> => ({
    given: '',
    task: isSetElsewhere ? texts.part.setElsewhere(name) : '',
    questions: [],
    room: 0,
    answer,
    ...(!isSetElsewhere && { onPaper: () => [linedTask('', texts)] }),
  });
  if (isAlgorithmTask(part)) {
    const handIn = texts.handIn.program(name);
    return { ...withoutForm(texts.part.tested), title: texts.part.program, handIn };
  }

  const title = part.requirements.claim === 'bound' ? texts.part.proof : texts.part.chain;
  // For a range of n, a form would show only one of the sizes.
  if (isSetElsewhere || part.sizes) {
    const handIn = texts.handIn.file(`${name}.chain`);
    return { ...withoutForm(texts.part.noSolution), title, handIn };
  }
  return { ...chainExercise(task, part, sheet), title };
}

function chainExercise(
  task: PartTask,
  part: ChainTask,
  sheet: SheetSource,
): Omit<Exercise, 'title'> {
  const { texts } = sheet;
  const { requirements } = part;
  const model = requirements.model as Model;
  const source = { ...sheet, model };
  const { from, to } = endsOf(part, model);
  const [start, end] = [from, to].map(
    (execution) => execution && typedExecution(source, execution),
  );
  const form = `${chainFile(source, [])}${start ?? '?'}\n~p? ?\n~p? ${end ?? '?'}\n`;
  // Grading builds every worksheet, but needs no solution.
  const solution = once(() => modelSolution(model, requirements));

  const sentence = (startName: string | undefined, endName: string | undefined): string => {
    const sentences = [
      requirements.claim === 'bound' && texts.part.bound(model.rounds),
      texts.part.connect(startName, endName, requirements.links),
      requirements.witnesses && texts.part.witnesses,
    ];
    return task.text === undefined ? sentences.filter(Boolean).join(' ') : '';
  };

  return {
    given: isNamedPart(task) ? '' : `proof ${modelText(model)}`,
    task: sentence(start && `\`${start}\``, end && `\`${end}\``),
    onPaper: (copy) => [chainOnPaper(source, { from, to, solution: solution(), sentence }, copy)],
    questions: [],
    room: 0,
    handIn: [texts.handIn.anyLength, part.isPartial && texts.handIn.incomplete]
      .filter(Boolean)
      .join(' '),
    chain: {
      form,
      requirements,
      get solution(): string {
        const steps = solution();
        return steps ? chainFile(source, steps) : form;
      },
      isSolutionPrinted: () => (solution()?.length ?? Infinity) <= MAX_PRINTED_LINKS + 1,
    },
    answer(): string {
      const links = (solution()?.length ?? 0) - 1;
      if (links < 0) {
        return texts.part.noSolution;
      }
      return links > MAX_PRINTED_LINKS ? texts.part.longSolution(links) : texts.example;
    },
  };
}

/** A proof for consensus with weak validity must connect the two unanimous executions. */
function endsOf(
  { requirements: { claim, from, to } }: ChainTask,
  model: Model,
): Readonly<Record<'from' | 'to', Execution | undefined>> {
  const isWholeProof = claim === 'bound' && !from && !to;
  const hasFixedEnds = isWholeProof && model.problem === undefined && (model.values ?? 2) === 2;
  return hasFixedEnds ? { from: allPropose(model.n, 0), to: allPropose(model.n, 1) } : { from, to };
}
