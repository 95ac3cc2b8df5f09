import type { Names } from '../../support/text/names.js';
import { type Change, inverted } from './change.js';

type Group = readonly number[];

/** What a link or lemma does between its two ends. `step-titles.ts` puts it into words. */
export type StepAction =
  | TextbookAction
  | { readonly kind: 'changes'; readonly changes: readonly Change[] }
  | { readonly kind: 'propose'; readonly processes: Group; readonly value: number }
  // The senders' messages to the receivers are lost, or arrive again.
  | (InRound<'lose' | 'regain'> & { readonly senders: Group; readonly receivers: Group })
  // All of a process's messages in one round are lost, or arrive again.
  | (InRound<'mute' | 'unmute'> & { readonly process: number })
  // `incoming` crash in the round instead of `outgoing`, and may still reach some processes.
  | (InRound<'crash'> & { readonly incoming: Group; readonly outgoing: Group })
  // The process crashes and reaches only `behind`, which decides and then crashes too.
  | { readonly kind: 'hide' | 'unhide'; readonly process: number; readonly behind: number }
  | { readonly kind: 'leave' | 'stay'; readonly process: number }
  // Only the author knows what a name means, so its opposite is to undo it.
  | { readonly kind: 'named' | 'undo'; readonly name: (names: Names) => string };

/**
 * `silence` and `restore` change all of a process's messages from a round on, while `drop` and
 * `resend` change one message.
 */
export type TextbookAction =
  | (InRound<'silence' | 'restore'> & { readonly process: number })
  | (InRound<'drop' | 'resend'> & { readonly process: number; readonly to: number });

interface InRound<Kind> {
  readonly kind: Kind;
  readonly round: number;
}

export function named(name: (names: Names) => string): StepAction {
  return { kind: 'named', name };
}

const PAIRS: readonly (readonly [StepAction['kind'], StepAction['kind']])[] = [
  ['silence', 'restore'],
  ['drop', 'resend'],
  ['lose', 'regain'],
  ['mute', 'unmute'],
  ['hide', 'unhide'],
  ['leave', 'stay'],
  ['named', 'undo'],
];
const OPPOSITES = new Map([...PAIRS, ...PAIRS.map(([one, other]) => [other, one] as const)]);

/** The action of the same step, run backwards. */
export function reversedAction(action: StepAction): StepAction {
  switch (action.kind) {
    case 'changes':
      return { ...action, changes: inverted(action.changes) };
    case 'propose':
      return { ...action, value: 1 - action.value };
    case 'crash':
      return { ...action, incoming: action.outgoing, outgoing: action.incoming };
    default:
      return { ...action, kind: OPPOSITES.get(action.kind) } as StepAction;
  }
}
