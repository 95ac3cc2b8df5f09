import { strip } from '../draw/picture.js';
import { length } from '../lower-bound/chain/derivation.js';
import { excerpt } from '../lower-bound/chain/excerpt.js';
import {
  chainFile,
  executionsOf,
  question,
  renamed,
  sameEnds,
  shown,
  witnessQuestion,
} from './chain-steps.js';
import { type MakeExercise, sizeFor } from './exercise.js';
import { answersOf } from './question.js';

/** Some executions of the chain in a row: who is the witness of each link? */
export const fillInWitness: MakeExercise = ({ chain, random, difficulty, texts, disguise }) => {
  const links = sizeFor(difficulty, [2n, 3n, 5n]);
  const from = random.belowBig(length(chain.derivation) - links + 1n);
  const { model, steps: found } = excerpt(chain, from, from + links);
  const steps = renamed(disguise(found));
  const solution = chainFile(model, steps);
  const { title, task, link } = texts.witness;
  const questions = steps
    .slice(1)
    .map((step, i) => witnessQuestion(link(i + 1), model, steps[i]!.execution, step.execution));
  return {
    given: executionsOf(steps),
    title,
    task,
    get asked() {
      return question(shown(model, steps));
    },
    get solved() {
      return strip(shown(model, steps));
    },
    questions,
    chain: {
      form: solution.replace(/^~p\d+/gm, '~p?'),
      solution,
      isDivisible: true,
      demands: {
        ...sameEnds(model, steps),
        executions: steps.map((it) => it.execution),
        mostLinks: Number(links),
      },
    },
    answer: answersOf(questions, texts),
  };
};
