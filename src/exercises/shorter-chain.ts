import { strip } from '../draw/picture.js';
import type { Model } from '../kernel/model/model.js';
import { length } from '../lower-bound/chain/derivation.js';
import { excerpt, type NumberedStep } from '../lower-bound/chain/excerpt.js';
import { chainFile, executionsOf, renamed, sameEnds, shown, witnesses } from './chain-steps.js';
import { type MakeExercise, sizeFor } from './exercise.js';

/** After so many places that cannot be shortened, the chain has none that we would find. */
const TRIES = 60;

/** Some executions in a row that can do without some of them: find a shorter chain. */
export const shorterChain: MakeExercise = ({ chain, random, difficulty, texts, disguise }) => {
  const links = sizeFor(difficulty, [3n, 5n, 7n]);
  const last = length(chain.derivation) - links;
  for (let i = 0; i < TRIES; i++) {
    const from = random.belowBig(last + 1n);
    const { model, steps } = excerpt(chain, from, from + links);
    const long = disguise(steps);
    const short = shortened(model, long);
    if (short.length === long.length) continue;
    const [given, found] = [renamed(long), renamed(short)];
    const mostLinks = found.length - 1;
    const ends = chainFile(model, [found[0]!, { ...found.at(-1)!, witness: undefined }]);
    return {
      given: executionsOf([given[0]!, given.at(-1)!]),
      title: texts.shorter.title,
      task: texts.shorter.task(Number(links), mostLinks),
      get asked() {
        return strip(shown(model, given));
      },
      get solved() {
        return strip(shown(model, found));
      },
      questions: [],
      chain: {
        form: ends.replace(/^~ /m, '~p? '),
        solution: chainFile(model, found),
        demands: { ...sameEnds(model, found), mostLinks },
      },
      answer: texts.example,
    };
  }
  return undefined;
};

/** From each execution on to the last one that is similar to it. */
function shortened(model: Model, steps: readonly NumberedStep[]): readonly NumberedStep[] {
  const kept = [steps[0]!];
  for (let at = 0; at < steps.length - 1; ) {
    const here = steps[at]!.execution;
    const able = (step: NumberedStep) => witnesses(model, here, step.execution)[0];
    const next = steps.findLastIndex((step, i) => i > at && able(step) !== undefined);
    kept.push({ ...steps[next]!, witness: able(steps[next]!) });
    at = next;
  }
  return kept;
}
