import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm, Received } from '../../algorithm.js';
import { setDisplay } from '../../display.js';

/** `isFirm` means that the process ignores the king of the current phase. */
export interface KingState {
  readonly p: number;
  readonly n: number;
  readonly f: number;
  readonly value: Value;
  readonly isFirm: boolean;
}

/**
 * Binary consensus with n > 4f and Byzantine failures, in f+1 phases of two rounds. First every
 * process broadcasts its value and adopts the majority. Then the king, p(k−1) in phase k,
 * broadcasts its value. A process adopts it unless its majority had more than n/2 + f votes.
 */
export const phaseKing = twoRoundKing('phase king', (votes, n, f) => votes > n / 2 + f);

/** Buggy: runs only f phases, so every king may be Byzantine. */
export const shortPhaseKing: Algorithm<KingState, unknown> = {
  ...phaseKing,
  name: 'phase king with f phases',
  rounds: (_n, f) => 2 * f,
};

/** Buggy: keeps any majority, although Byzantine votes can give two processes opposite ones. */
export const stubbornPhaseKing = twoRoundKing('stubborn phase king', (votes, n) => votes > n / 2);

setDisplay(phaseKing, { state: kingText });
setDisplay(stubbornPhaseKing, { state: kingText });

export function kingText({ value, isFirm }: KingState): string {
  return `value ${value}${isFirm ? ', ignores the king' : ''}`;
}

function twoRoundKing(
  name: string,
  isEnough: (votes: number, n: number, f: number) => boolean,
): Algorithm<KingState, unknown> {
  return {
    name,
    rounds: (_n, f) => 2 * (f + 1),
    init: (p, n, f, value) => ({ p, n, f, value, isFirm: false }),
    send: ({ p, value }, round) => (round % 2 === 1 || p === round / 2 - 1 ? value : undefined),
    receive(state, round, inbox) {
      if (round % 2 === 0) return afterKing(state, round / 2 - 1, inbox);
      const { p, n, f, value: own } = state;
      const value = votesFor(1, own, inbox) > n / 2 ? 1 : 0;
      return { p, n, f, value, isFirm: isEnough(votesFor(value, own, inbox), n, f) };
    },
    decide: ({ value }) => value,
  };
}

/** Counts the votes for `value`, including the process's own. */
export function votesFor(
  value: Value,
  own: Value | undefined,
  inbox: readonly Received<unknown>[],
): number {
  let votes = own === value ? 1 : 0;
  for (const { message } of inbox) if (message === value) votes++;
  return votes;
}

/** The state at the end of a phase. A missing or malformed message from the king counts as 0. */
export function afterKing(
  { p, n, f, value, isFirm }: KingState,
  king: number,
  inbox: readonly Received<unknown>[],
): KingState {
  const kingValue = inbox.find(({ from }) => from === king)?.message === 1 ? 1 : 0;
  return { p, n, f, value: isFirm || p === king ? value : kingValue, isFirm: false };
}
