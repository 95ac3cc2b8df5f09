import type { Model } from '../../kernel/model/model.js';
import { textbook } from '../../lower-bound/chain/textbook.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import type { Ride, Scene } from './scene.js';
import { breakIt, enough } from './scenes/flooding.js';
import { generals } from './scenes/generals.js';
import { contradiction, firstValue, noticed, validity, witness } from './scenes/one-crash.js';
import { secondRound, thirdRound } from './scenes/one-round-more.js';
import { shortcut, trick, wholeChain } from './scenes/two-crashes.js';

export const ENDING: Ride = {
  name: 'end',
  title: 'Your proof',
  task:
    'One crash needs two rounds, two need three. Each crash hides a change one round longer, ' +
    'so f crashes need f + 1 rounds.',
  more:
    'The theorem: if f of at least f + 2 processes may crash, every deterministic algorithm ' +
    'for consensus takes f + 1 rounds in some run.',
  chain: wholeChain.chain,
};

/** The lesson, in its order. */
export const SCENES: readonly Scene[] = [
  validity,
  noticed,
  witness,
  firstValue,
  contradiction,
  secondRound,
  trick,
  shortcut,
  wholeChain,
  thirdRound,
  breakIt,
  enough,
  generals,
  ENDING,
];

/** After the ending: the textbook's chains for models that are too large to do by hand. */
export const LARGER: readonly Ride[] = [3, 4].map((f) => ({
  name: `crashes-${f}`,
  title: `Why ${f} rounds fail with ${f} crashes`,
  task:
    `With ${f} rounds the trick contains the trick: to silence a process, silence its ` +
    'receivers first, one at a time. Play it.',
  more: 'Each level of the recursion begins one round later, and takes one more crash.',
  chain: () => textbook({ n: f + 2, f, rounds: f }),
}));

/** The lesson tells the proof by crashes, which holds where processes may fail. */
export function hasLesson(model: Model): boolean {
  return failuresOf(model).blamesProcesses;
}
