import type { Model } from '../../kernel/model/model.js';
import { textbook } from '../../lower-bound/chain/textbook.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import type { RecursionScene, Scene, Walkthrough } from './scene.js';
import { breakIt, enough } from './scenes/flooding.js';
import { generals } from './scenes/generals.js';
import { contradiction, firstValue, validity, witness } from './scenes/one-crash.js';
import { opening } from './scenes/opening.js';
import { secondRound } from './scenes/second-round.js';
import { shortcut, trick, wholeChain } from './scenes/two-crashes.js';

export const ENDING: Walkthrough = {
  name: 'end',
  title: 'The theorem and your proof',
  task:
    'With up to f crashes among at least f + 2 processes, every deterministic consensus ' +
    'algorithm needs f + 1 rounds in some execution.',
  more:
    'The proof needs f + 2 processes because f may crash, one more notices the change, and ' +
    'another is the witness. Deterministic means that the algorithm makes no random choices, so ' +
    'the same view always leads to the same decision.',
  chain: wholeChain.chain,
};

/** The lesson's scenes, in order. */
export const SCENES: readonly Scene[] = [
  opening,
  validity,
  witness,
  firstValue,
  contradiction,
  secondRound,
  trick,
  shortcut,
  wholeChain,
  breakIt,
  enough,
  ENDING,
];

/** Textbook chains for models too large to solve by hand. */
export const LARGER: readonly RecursionScene[] = [3, 4].map((f) => ({
  name: `crashes-${f}`,
  title: `Bonus: ${f} crashes, ${f} rounds`,
  lead: [
    `With ${f} rounds, your trick is nested. Below, each *≈* between two executions is a ` +
      'sub-proof that you can open. A crashed process sends nothing in later rounds, so it must ' +
      'be *silenced* from the last round backwards.',
  ],
  more:
    'To silence a process, drop its messages. To drop a message, silence its receiver from the ' +
    `next round. Each repetition needs one more crash, so ${f} rounds need ${f} crashes. Two ` +
    'more processes are needed in the last round: one notices, and one is the witness.',
  textbook: () => textbook({ n: f + 2, f, rounds: f }),
}));

/** The optional scenes that the ending links to. */
export const BONUS: readonly Scene[] = [generals, ...LARGER];

/** The names and numbers that earlier URLs used, with the scenes that have that content. */
const OLD_NAMES: readonly (readonly [name: string, scene: Scene])[] = [
  ['validity', validity],
  ['noticed', witness],
  ['witness', witness],
  ['first-value', firstValue],
  ['contradiction', contradiction],
  ['second-round', secondRound],
  ['trick', trick],
  ['shortcut', shortcut],
  ['chain', wholeChain],
  ['third-round', secondRound],
  ['break', breakIt],
  ['enough', enough],
  ['generals', generals],
  ['end', ENDING],
];

/** The scene that `#lesson=NAME` selects. */
export function sceneNamed(name: string): Scene | undefined {
  return (
    [...SCENES, ...BONUS].find((it) => it.name === name) ??
    OLD_NAMES.find(([old], i) => old === name || i + 1 === Number(name))?.[1]
  );
}

/** The lesson uses the crash proof, which applies to every model with faulty processes. */
export function hasLesson(model: Model): boolean {
  return failuresOf(model).blamesProcesses;
}
