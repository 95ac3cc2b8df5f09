import type { ProofLevel } from '../../proof/levels/level.js';
import { embeddedChain, rejectionOf } from '../embedded-chain.js';
import type { ChainSubject } from '../subject/subject.js';
import { headingsOf } from './headings.js';

/*
 * The explorer in a terminal is two pure functions. `afterKey` in `keys.ts` leads from one state to
 * the next, and `screenOf` in `screen.ts` shows a state. Its sentences are those of the web page.
 */

export interface TerminalState {
  readonly subject: ChainSubject;
  readonly titleOf: (level: ProofLevel) => string;
  /** The ~ or ≈ that is shown. */
  readonly level: ProofLevel;
  /** The step from which the reader has moved up, so that opening a ≈ leads back to it. */
  readonly closed?: ProofLevel | undefined;
  /** The process whose views replace the diagrams. */
  readonly process?: number | undefined;
  readonly hasExtraRound: boolean;
  readonly showsHelp?: boolean;
  /** The digits of a link's number, while they are being typed. */
  readonly typed?: string | undefined;
  /** Says why the last key has had no effect. */
  readonly notice?: string | undefined;
  /** The numbers of lines and columns that are scrolled out of sight. */
  readonly top: number;
  readonly left: number;
}

export interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

/** A proof opens at its first error, or else as a whole. */
export function firstState(subject: ChainSubject): TerminalState {
  const level = embeddedChain(subject).whole;
  const state = {
    subject,
    level,
    titleOf: headingsOf(subject, level),
    hasExtraRound: false,
    top: 0,
    left: 0,
  };
  return { ...state, level: errorLevel(state) ?? level };
}

export function wholeOf(level: ProofLevel): ProofLevel {
  return level.parent ? wholeOf(level.parent) : level;
}

/** A rejected chain ends with its invalid link, or just before another error. */
export function errorLevel({ subject, level }: TerminalState): ProofLevel | undefined {
  const whole = wholeOf(level);
  return rejectionOf(subject) && whole.link(whole.to);
}

/** A step's links as the value of `--step`: `5` or `4..8`. */
export function stepName({ from, to, isLink }: ProofLevel): string {
  return isLink ? `${to}` : `${from + 1n}..${to}`;
}

/** The smallest step that has the named links, or undefined if the chain lacks any of them. */
export function stepAround(whole: ProofLevel, name: string): ProofLevel | undefined {
  if (name === stepName(whole)) return whole;
  const [, first, last = first] = /^(\d+)(?:\.\.(\d+))?$/.exec(name) ?? [];
  if (first === undefined || BigInt(first) <= whole.from || BigInt(first) > BigInt(last!))
    return undefined;
  return whole.link(BigInt(first)).path.findLast((it) => it.to >= BigInt(last!));
}

export function linkRangeText({ from, to, links }: ProofLevel): string {
  return links === 0n ? 'the chain has no links' : `the links run from ${from + 1n} to ${to}`;
}
