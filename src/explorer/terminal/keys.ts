import { modelFault } from '../../kernel/model/model.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import { compare } from '../../similarity/link/comparison.js';
import { withAnotherRound } from '../views/spread.js';
import { scrolledBy } from './screen.js';
import {
  errorLevel,
  linkRangeText,
  stepAround,
  type TerminalSize,
  type TerminalState,
  wholeOf,
} from './state.js';

/**
 * The state after a key, or undefined if the key quits.
 * @param key a character, or a name from `node:readline` such as `left`
 */
export function afterKey(
  before: TerminalState,
  key: string,
  size: TerminalSize,
): TerminalState | undefined {
  if (key === 'q') return undefined;
  const state = { ...before, notice: undefined };
  const pages = SCROLLING.get(key);
  if (pages) return scrolledBy(state, pages, size);
  const changes = changesBy(key, state);
  return changes ? { ...state, top: 0, left: 0, ...changes } : state;
}

const SCROLLING = new Map([
  ['pagedown', { down: 1, right: 0 }],
  ['pageup', { down: -1, right: 0 }],
  [']', { down: 1, right: 0 }],
  ['[', { down: -1, right: 0 }],
  ['>', { down: 0, right: 1 }],
  ['<', { down: 0, right: -1 }],
]);

type StateChanges = Partial<TerminalState>;

function changesBy(key: string, state: TerminalState): StateChanges | undefined {
  const { level, typed } = state;
  if (state.showsHelp) return { showsHelp: false };
  if (/^\d$/.test(key)) return { typed: (typed ?? '') + key };
  if (typed !== undefined) return afterNumber(key, typed, level);
  switch (key) {
    case 'tab':
      return { process: nextProcess(state, 1) };
    case 'shift-tab':
      return { process: nextProcess(state, -1) };
    case 'escape':
      return { process: undefined, hasExtraRound: false };
    case '+':
      return withRoundToggled(state);
    case '-':
      return { hasExtraRound: false };
    case ':':
    case '/':
      return { typed: '' };
    case '?':
      return { showsHelp: true };
    default:
      return movedBy(key, state);
  }
}

/** Goes round all processes, starting at the witness, and then back to the diagrams. */
function nextProcess({ level, process }: TerminalState, direction: 1 | -1): number | undefined {
  const { model } = level.chain;
  const witness =
    level.witness ??
    (level.isLink ? compare(model, level.first, level.last).witnesses[0] : undefined);
  const order = [
    undefined,
    ...Array.from({ length: model.n }, (_, i) => (Math.max(0, witness ?? 0) + i) % model.n),
  ];
  return order.at((order.indexOf(process) + direction) % order.length);
}

/** The ends of a ≈ form no link anyway, so it gives way to its first link. */
function withRoundToggled({ level, hasExtraRound }: TerminalState): StateChanges {
  if (level.links === 0n) return { notice: linkRangeText(level) };
  if (modelFault(withAnotherRound(level.chain.model)))
    return { notice: 'this model cannot have another round' };
  return { ...to(level.link(level.from + 1n)), hasExtraRound: !hasExtraRound };
}

function afterNumber(key: string, typed: string, level: ProofLevel): StateChanges {
  if (key === 'backspace') return { typed: typed.slice(0, -1) };
  // The screen groups the digits of a long number.
  if (key === ',') return {};
  return { typed: undefined, ...(key === 'return' && toLink(level, BigInt(typed))) };
}

function movedBy(key: string, state: TerminalState): StateChanges | undefined {
  const { level, closed } = state;
  switch (key) {
    case 'left':
      return alongRow(level, -1);
    case 'right':
      return alongRow(level, 1);
    case 'down':
    case 'return':
      if (level.isLink) return { notice: 'a link has no parts to open' };
      return { ...to(closed?.path[level.path.length] ?? level.part(0)), closed };
    case 'up':
      if (level.parent === undefined) return { notice: 'this is the whole chain' };
      return { ...to(level.parent), closed: closed ?? level };
    case 'space':
      return toLink(level, (level.isLink ? level.to : level.from) + 1n);
    case 'b':
      return toLink(level, level.from);
    case 'home':
      return toLink(level, wholeOf(level).from + 1n);
    case 'end':
      return toLink(level, wholeOf(level).to);
    case 'e': {
      const error = errorLevel(state);
      return error ? { ...to(error), process: undefined } : { notice: 'the proof has no error' };
    }
    default:
      return undefined;
  }
}

function alongRow({ parent, index }: ProofLevel, direction: 1 | -1): StateChanges {
  if (parent === undefined) return { notice: 'this is the whole chain, and ↓ opens it' };
  const next = parent.descend([index + direction]);
  return next === parent ? { notice: 'the row ends here, and ↑ closes it' } : to(next);
}

function toLink(level: ProofLevel, number: bigint): StateChanges {
  const whole = wholeOf(level);
  const link = stepAround(whole, String(number));
  return link ? to(link) : { notice: linkRangeText(whole) };
}

/** The extra round ends with its step, because it would make the next ones look wrong. */
function to(level: ProofLevel): StateChanges {
  return { level, closed: undefined, hasExtraRound: false };
}
