import type { Event } from '../../../model/events/run.js';
import { isProcessNumber, PROCESS_NAME } from './process-name.js';

/** One event in the text. It refers to its message by name rather than by index. */
export type EventToken =
  | {
      readonly kind: 'send';
      readonly name: string;
      /** The receiver's number or name, if the send gives it. */
      readonly to: number | string | undefined;
      readonly lost: boolean;
      readonly round: number | undefined;
    }
  | { readonly kind: 'receive'; readonly name: string }
  | Exclude<Event, { readonly message: number }>;

/** A name can have commas only within a script, as in `m_{1,2}`. */
const WORD = String.raw`(?:[^\s!?:[\]()#=@*,]|,(?<=[_^]\{[^\s{}]{1,12})(?=[^\s{}!?]{1,12}\}))+`;

/** A message name. The name of a control message is prefixed with `*`. */
export const NAME = new RegExp(`^${WORD}$`, 'u');

const RECEIVER = [
  String.raw`p(?<to>\d{1,15})(?![\p{L}\p{N}_-])`,
  String.raw`(?<named>${PROCESS_NAME.source})(?![^\s@])`,
].join('|');
const SENT = String.raw`!(?:(?<lost>-)?(?:${RECEIVER}))?(?:@(?<sent>\d{1,15}))?`;
const EVENTS = [
  new RegExp(`(?<name>\\*?${WORD})(?:(?<receive>\\?)|${SENT})`, 'u'),
  /\[(?<label>[^\]]*)\]/u,
  /=(?<init>[^\s()]+)/u,
  /\((?<decide>[^\s()]+)\)/u,
  /(?<step>[.x])(?:@(?<round>\d{1,15}))?/u,
];
const EVENT = new RegExp(EVENTS.map(({ source }) => source).join('|'), 'uy');

const BLANK = /[ \t\r]*/y;

/**
 * Yields the tokens in `text` from `offset`, each with its column. On unreadable input, yields a
 * column without a token and stops.
 */
export function* tokens(
  text: string,
  offset: number,
): Generator<{ readonly token: EventToken | undefined; readonly column: number }> {
  for (let at = skip(text, offset); at < text.length; ) {
    EVENT.lastIndex = at;
    const found = EVENT.exec(text);
    if (found === null) return yield { token: undefined, column: at + 1 };
    const { named = '' } = found.groups!;
    // A receiver such as P1 is a number, which lenient parsing respells.
    if (named !== '' && isProcessNumber(named))
      return yield { token: undefined, column: text.indexOf('!', at) + 2 };
    const end = EVENT.lastIndex;
    const next = skip(text, end);
    if (next === end && end < text.length) return yield { token: undefined, column: end + 1 };
    yield { token: tokenOf(found.groups!), column: at + 1 };
    at = next;
  }
}

function skip(text: string, from: number): number {
  BLANK.lastIndex = from;
  BLANK.exec(text);
  return BLANK.lastIndex;
}

function tokenOf(groups: Record<string, string | undefined>): EventToken {
  const { name, receive, lost, to, named, sent, label, init, decide, step, round } = groups;
  if (name !== undefined && receive) return { kind: 'receive', name };
  if (name !== undefined) {
    const receiver = named ?? numberOf(to);
    return { kind: 'send', name, to: receiver, lost: lost === '-', round: numberOf(sent) };
  }
  if (label?.trim()) return { kind: 'checkpoint', label: label.trim() };
  if (label !== undefined) return { kind: 'checkpoint' };
  if (init !== undefined) return { kind: 'init', value: init };
  if (decide !== undefined) return { kind: 'decide', value: decide };
  const kind = step === 'x' ? 'crash' : 'compute';
  return round === undefined ? { kind } : { kind, round: Number(round) };
}

function numberOf(digits: string | undefined): number | undefined {
  return digits === undefined ? undefined : Number(digits);
}
