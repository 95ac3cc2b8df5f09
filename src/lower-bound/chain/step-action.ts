import type { Names } from '../../text/names.js';
import { type Change, inverted } from './change.js';

type Group = readonly number[];

/** What a link or lemma does between its two ends. `step-titles.ts` puts it into words. */
export type StepClaim =
  | TextbookClaim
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
export type TextbookClaim =
  | (InRound<'silence' | 'restore'> & { readonly process: number })
  | (InRound<'drop' | 'resend'> & { readonly process: number; readonly to: number });

interface InRound<Kind> {
  readonly kind: Kind;
  readonly round: number;
}

export function named(name: (names: Names) => string): StepClaim {
  return { kind: 'named', name };
}

const PAIRS: readonly (readonly [StepClaim['kind'], StepClaim['kind']])[] = [
  ['silence', 'restore'],
  ['drop', 'resend'],
  ['lose', 'regain'],
  ['mute', 'unmute'],
  ['hide', 'unhide'],
  ['leave', 'stay'],
  ['named', 'undo'],
];
const OPPOSITES = new Map([...PAIRS, ...PAIRS.map(([one, other]) => [other, one] as const)]);

/** The claim of the same step, run backwards. */
export function reversedClaim(claim: StepClaim): StepClaim {
  switch (claim.kind) {
    case 'changes':
      return { ...claim, changes: inverted(claim.changes) };
    case 'propose':
      return { ...claim, value: 1 - claim.value };
    case 'crash':
      return { ...claim, incoming: claim.outgoing, outgoing: claim.incoming };
    default:
      return { ...claim, kind: OPPOSITES.get(claim.kind) } as StepClaim;
  }
}
