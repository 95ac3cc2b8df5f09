import { withoutLookalikes } from '../../support/text/lookalike.js';
import { type Names, processName } from '../../support/text/names.js';
import type { Forgery } from '../failures/adversary.js';

/*
 * The notation for Byzantine messages: `p0*1:p1,p2=1,p3=nothing` means that in round 1, p0 sends 1
 * to p1 and p2, and nothing to p3. `p0*1=0` sends 0 to all, and `p0*` only marks p0 as Byzantine.
 */

export const FORGERY_SIGN = '*';
/** Takes the place of a message that is not sent. */
export const NO_MESSAGE = 'nothing';

export function formatForgery(forgery: Forgery, n: number, names: Names): string {
  const { process, round, peers, forged } = forgery;
  const prefix = `${processName(names, process)}${FORGERY_SIGN}`;
  if (peers.length === 0) return prefix;
  const groups = new Map<string, string[]>();
  for (const to of peers.toSorted((a, b) => a - b)) {
    const message = forged?.[to] ?? NO_MESSAGE;
    if (!groups.has(message)) groups.set(message, []);
    groups.get(message)!.push(processName(names, to));
  }
  if (groups.size === 1 && peers.length === n - 1)
    return `${prefix}${round}=${[...groups.keys()][0]}`;
  return `${prefix}${round}:${[...groups].map(([message, to]) => `${to}=${message}`)}`;
}

/** The source of a pattern for a string in single or double quotes. */
export const QUOTED = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"|'[^'\\]*(?:\\.[^'\\]*)*'`;

const TOKEN = new RegExp(`${QUOTED}|[^"']`, 'sy');

/** A letter only counts as a look-alike in a process name, so that words keep their spelling. */
const PASTED = new RegExp(String.raw`(${QUOTED})|[^\0-\x7f\p{L}]|\p{L}(?=\p{N})`, 'gsu');

/** Replaces the look-alike characters that a word processor or PDF leaves outside plain quotes. */
export function withPlainCharacters(text: string): string {
  return text.replace(PASTED, (found, quoted: string | undefined) => {
    if (quoted !== undefined) return quoted;
    if ('∗⋆✱⁎'.includes(found)) return FORGERY_SIGN;
    if ('‘’‚'.includes(found)) return "'";
    return '“”„'.includes(found) ? '"' : withoutLookalikes(found);
  });
}

/**
 * The index after the message that starts at `start`. It ends at a comma or a space outside
 * brackets and quotes. Returns undefined if it is empty or a bracket or quote is not closed.
 */
export function endOfMessage(text: string, start: number): number | undefined {
  let [at, depth] = [start, 0];
  while (at < text.length && (depth > 0 || !/[\s,]/.test(text[at]!))) {
    TOKEN.lastIndex = at;
    const token = TOKEN.exec(text)?.[0];
    if (token === undefined) return undefined;
    if ('([{'.includes(token)) depth++;
    else if (')]}'.includes(token) && --depth < 0) return undefined;
    at += token.length;
  }
  return depth === 0 && at > start ? at : undefined;
}
