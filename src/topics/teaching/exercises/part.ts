import type { Execution } from '../../../kernel/model/execution.js';
import { isUnanimous } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { allPropose } from '../../../model/failures/omissions.js';
import type { Validity } from '../../../model/problem/problem.js';
import { isPlainConsensus } from '../../../model/problem/question.js';
import { modelText } from '../../../model/variant.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import { once } from '../../../support/collections/lazy.js';
import type { Exercise, ExerciseSource } from '../exercise.js';
import { type ChainPart, isAlgorithmPart } from '../grading/assignment.js';
import { isNamedPart, type PartTask } from '../tasks/task-list.js';
import type { SheetTexts } from '../texts/en.js';
import { chainFile, typedExecution } from './chain-steps.js';
import { MAX_PRINTED_LINKS, modelSolution } from './model-solution.js';
import { chainOnPaper, isDrawable, linedTask } from './part-on-paper.js';
import { solutionFigure } from './solution-figure.js';

type SheetSource = Pick<ExerciseSource, 'texts' | 'firstInChains'>;

/** A part as a worksheet prints it. It draws nothing at random, so all variants share it. */
export function partExercise(task: PartTask, sheet: SheetSource): Exercise {
  const { part, name, text } = task;
  const { texts } = sheet;
  const isSetElsewhere = text === '';
  const definition = isAlgorithmPart(part) ? '' : consensusDefinition(part.requirements, texts);
  const withoutForm = (answer: string): Omit<Exercise, 'title'> => ({
    given: '',
    task: isSetElsewhere ? texts.part.setElsewhere(name) : definition,
    questions: [],
    room: 0,
    answer,
    ...(!isSetElsewhere && { onPaper: () => [linedTask(definition, texts)] }),
  });
  if (isAlgorithmPart(part)) {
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
  part: ChainPart,
  sheet: SheetSource,
): Omit<Exercise, 'title'> {
  const { texts } = sheet;
  const model = part.requirements.model as Model;
  const requirements = withImpliedEnd(part.requirements, model);
  const source = { ...sheet, model };
  const typed = (execution: Execution | undefined): string =>
    execution ? typedExecution(source, execution) : '?';
  const inForm = endsOf(part.requirements, model);
  const form = `${chainFile(source, [])}${typed(inForm.from)}\n~p? ?\n~p? ${typed(inForm.to)}\n`;
  // Grading builds every worksheet, but needs no solution.
  const solution = once(() => modelSolution(model, part.requirements));

  // The instructor's text replaces the question, but not what the part explicitly requires.
  const hasOwnText = task.text !== undefined;
  const { from, to } = hasOwnText ? requirements : endsOf(requirements, model);
  const sentence = (startName: string | undefined, endName: string | undefined): string => {
    const { claim, links, witnesses } = requirements;
    const sentences = [
      claim === 'bound' && !hasOwnText && texts.part.bound(model.rounds),
      consensusDefinition(requirements, texts),
      (!hasOwnText || from || to || links) && texts.part.connect(startName, endName, links),
      witnesses && texts.part.witnesses,
    ];
    return sentences.filter(Boolean).join(' ');
  };

  return {
    given: isNamedPart(task) ? '' : `proof ${modelText(model)}`,
    task: sentence(from && `\`${typed(from)}\``, to && `\`${typed(to)}\``),
    solutionPicture(names) {
      const steps = isDrawable(model) ? solution() : undefined;
      return steps && solutionFigure(model, steps, names);
    },
    onPaper: (copy) => [chainOnPaper(source, { from, to, solution: solution(), sentence }, copy)],
    questions: [],
    room: 0,
    ...(part.isPartial && { handIn: texts.handIn.incomplete }),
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

/** What consensus requires, if a part asks for a proof about it. Other problems have a `text`. */
function consensusDefinition({ claim, model }: ChainRequirements, { part }: SheetTexts): string {
  const { problem = { validity: 'weak' } } = model as Model;
  const conditions: Partial<Record<Validity, string>> = part.validity;
  const validity = conditions[problem.validity];
  return claim === 'bound' && validity && isPlainConsensus(problem) ? part.consensus(validity) : '';
}

/**
 * Adds the other end of a proof that has to run from all inputs 1 to all inputs 0. Given only one
 * of these, `check` would expect the usual direction.
 */
function withImpliedEnd(requirements: ChainRequirements, model: Model): ChainRequirements {
  const { claim, from, to } = requirements;
  const isBackwards = (from && isUnanimous(from, 1)) || (to && isUnanimous(to, 0));
  return claim === 'bound' && model.problem === undefined && isBackwards
    ? { ...requirements, from: from ?? allPropose(model.n, 1), to: to ?? allPropose(model.n, 0) }
    : requirements;
}

/** A proof for consensus with weak validity must connect the two unanimous executions. */
function endsOf(
  { claim, from, to }: ChainRequirements,
  model: Model,
): Readonly<Record<'from' | 'to', Execution | undefined>> {
  const isWholeProof = claim === 'bound' && !from && !to;
  const hasFixedEnds = isWholeProof && model.problem === undefined && (model.values ?? 2) === 2;
  return hasFixedEnds ? { from: allPropose(model.n, 0), to: allPropose(model.n, 1) } : { from, to };
}
