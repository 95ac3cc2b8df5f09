import { isFailureFree } from '../../../model/failures/omissions.js';
import { type Chain, Walk } from '../../../similarity/chain/chain.js';
import { length } from '../../../similarity/chain/derivation.js';
import { excerpt } from '../../../similarity/chain/excerpt.js';
import { type MakeExercise, sizeFor } from '../exercise.js';
import { exposureOf } from '../giveaways.js';
import { chainFile, executionsOf, formWithEnds, renameSteps, sameEnds } from './chain-steps.js';
import { answerRow } from './paper-answers.js';
import { questionSteps } from './step-tables.js';

/** Asks students to complete the last links up to a failure-free execution α^i. */
export const lastLinks: MakeExercise = (source) => {
  const { chain, random, difficulty, texts, disguise, rules } = source;
  const links = sizeFor(difficulty, [2n, 3n, 4n]);
  const end = random.pick(failureFreePositions(chain).filter((at) => at >= links));
  if (end === undefined) return undefined;
  const { model, steps: found } = excerpt(chain, end - links, end);
  const name = `α^${found.at(-1)!.execution.inputs.filter((input) => input === 1).length}`;
  const steps = renameSteps(disguise(found, true)).map((it, i) =>
    i === found.length - 1 ? { ...it, name } : it,
  );
  const ends = [steps[0]!, steps.at(-1)!];
  const blanks = steps.slice(1, -1).map((_, i) => i + 1);
  const minLinks = rules.asksForMinimumLinks ? Number(links) : undefined;
  return {
    given: executionsOf(ends),
    exposure: exposureOf(model, { shown: ends, solution: steps, asksForAnyChain: true }),
    title: texts.continue.title(name),
    task: texts.continue.task(name, minLinks),
    picture: questionSteps(model, steps, { links: 'asked', blank: blanks }),
    onPaper(copy) {
      const { key = [], ...row } = answerRow(source, steps, { drawn: blanks }, copy);
      const { paper } = texts;
      return [
        {
          ...row,
          task: paper.continue(name),
          key: [...key, paper.anyValid],
          credit: paper.credit.chain,
        },
      ];
    },
    questions: [],
    chain: {
      form: formWithEnds(source, steps, blanks.length),
      solution: chainFile(source, steps),
      isDivisible: true,
      requirements: { ...sameEnds(model, steps), links: minLinks },
    },
    answer: texts.example,
  };
};

/** The positions of α^1, α^2 …: each has one more changed input, and no failures. */
function failureFreePositions(chain: Chain): readonly bigint[] {
  const { n } = chain.model;
  const all = length(chain.derivation);
  return Array.from({ length: n }, (_, i) => (all * BigInt(i + 1)) / BigInt(n)).filter((at) =>
    isFailureFree(new Walk(chain, at).current.execution),
  );
}
