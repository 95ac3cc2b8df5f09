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
    'Tolerating one crash takes two rounds, and two crashes take three. Each crash hides a ' +
    'change for one more round, so f crashes take f + 1 rounds.',
  more:
    'The theorem: with n ≥ f + 2 processes and up to f crashes, every deterministic consensus ' +
    'algorithm takes at least f + 1 rounds in some execution.',
  chain: wholeChain.chain,
};

/** The lesson's scenes, in order. */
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

/** Extra scenes after the ending: textbook chains for models too large to solve by hand. */
export const LARGER: readonly Ride[] = [3, 4].map((f) => ({
  name: `crashes-${f}`,
  title: `Why ${f} rounds fail with ${f} crashes`,
  task:
    `With ${f} rounds the trick is nested: to silence a process, first silence its ` +
    'receivers, one at a time. Play the chain to see how.',
  more: 'Each level of the recursion starts one round later and needs one more crash.',
  chain: () => textbook({ n: f + 2, f, rounds: f }),
}));

/** The lesson uses the crash proof, which applies to every model with faulty processes. */
export function hasLesson(model: Model): boolean {
  return failuresOf(model).blamesProcesses;
}
