import type { Algorithm } from './algorithm.js';
import type { Phrase } from './phrase.js';

/*
 * Readable text for the states and messages of bundled algorithms. These algorithms do not use
 * `showState` and `showMessage`, because a copy such as `{ ...floodset, init, receive }` would
 * inherit them although its states may mean something else, and because JSON traces would change.
 */

/** Each function returns undefined for a value that it does not know, such as a forged message. */
export interface Display<State = never> {
  readonly state?: (state: State) => Phrase | undefined;
  readonly message?: (message: unknown) => Phrase | undefined;
}

/** The functions that determine what states and messages mean. */
const STEPS = ['init', 'send', 'receive'] as const;

type Steps = Partial<Pick<Algorithm, (typeof STEPS)[number]>>;

/**
 * The field of `send` that holds an algorithm's display. The symbol is global, because a user's
 * module gets the bundled algorithms from another copy of this code than the one that tests it.
 */
export const OWN_DISPLAY = Symbol.for('sameview.display');

type OwnDisplay = { readonly steps: Steps; readonly display: Display };

/**
 * A guarded algorithm (`engine/runtime/guarded.ts`) keeps its display under this key, which the
 * simulator's wrappers copy.
 */
const DISPLAY = Symbol('display');

/** Gives a display to an algorithm, and to copies with the same `init`, `send` and `receive`. */
export function setDisplay<State, Message>(
  algorithm: Algorithm<State, Message>,
  display: Display<State>,
): void {
  const value: OwnDisplay = { steps: { ...algorithm }, display };
  Object.defineProperty(algorithm.send, OWN_DISPLAY, { value, configurable: true });
}

/** The field that gives an algorithm's display, if it has one, to its guarded version. */
export function displayField(algorithm: Algorithm, replaced: Steps = {}): object {
  const found: OwnDisplay | undefined = Object(algorithm.send)[OWN_DISPLAY];
  const applies = STEPS.every((it) => (replaced[it] ?? algorithm[it]) === found?.steps[it]);
  return { [DISPLAY]: applies ? found?.display : undefined };
}

/** A guarded algorithm's state or message according to its display, or else undefined. */
export function displayed(
  algorithm: Algorithm & { readonly [DISPLAY]?: Display<unknown> },
  kind: keyof Display,
  value: unknown,
): Phrase | undefined {
  const own = kind === 'state' ? algorithm.showState : algorithm.showMessage;
  try {
    return own ? undefined : algorithm[DISPLAY]?.[kind]?.(value);
  } catch {
    // A Byzantine message can put anything into a state.
    return undefined;
  }
}
