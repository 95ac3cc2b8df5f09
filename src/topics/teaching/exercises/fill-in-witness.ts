import { type MakeExercise, sizeFor } from '../exercise.js';
import { exposureOf } from '../giveaways.js';
import {
  chainFile,
  executionsOf,
  formWithoutWitnesses,
  randomSegment,
  renameSteps,
  sameEnds,
  witnessQuestion,
} from './chain-steps.js';
import { changingWitnesses } from './changing-witnesses.js';
import { answerRow } from './paper-answers.js';
import { questionSteps } from './step-tables.js';

/** Shows consecutive executions of the chain, and asks for the witness of each link. */
export const fillInWitness: MakeExercise = (source) => {
  const { model, difficulty, texts, rules } = source;
  const links = sizeFor(difficulty, [2, 3, 5]);
  const pickSteps = rules.changesWitnesses ? changingWitnesses : randomSegment;
  const steps = renameSteps(pickSteps(source, links));
  const solution = chainFile(source, steps);
  const { title, task, link } = texts.witness;
  const questions = steps
    .slice(1)
    .map((step, i) => witnessQuestion(link(i + 1), model, steps[i]!.execution, step.execution));
  return {
    given: executionsOf(steps),
    exposure: exposureOf(model, { shown: steps }),
    title,
    task,
    picture: questionSteps(model, steps, { links: 'asked' }),
    onPaper: (copy) => [
      {
        task: texts.paper.witness,
        credit: texts.paper.credit.boxes,
        ...answerRow(source, steps, { drawn: [] }, copy),
      },
    ],
    questions,
    chain: {
      form: formWithoutWitnesses(source, steps),
      solution,
      isDivisible: true,
      // The submitted chain must consist of exactly these executions.
      requirements: {
        ...sameEnds(model, steps),
        executions: steps.map((it) => it.execution),
        mostLinks: links,
      },
    },
  };
};
