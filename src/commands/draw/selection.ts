import type { ChainPlace } from '../../proof/check/places.js';
import { usageError } from '../framework/command-error.js';
import { itemsOf } from '../options/list.js';

/*
 * Parses the options that point into a chain. A place is an index, an execution or a label, and
 * `places.ts` finds it once the chain is known.
 */

/** The part of a chain to draw: its executions `from` to `to`, inclusive. */
export type Selection =
  | { readonly arrangement: 'single' | 'strip'; readonly from: ChainPlace; readonly to: ChainPlace }
  | { readonly arrangement: 'link'; readonly from: bigint; readonly to: bigint };

/**
 * Returns the part that `--at`, `--link` or `--strip` selects, or undefined for the whole chain.
 * @throws CommandError if the selection is invalid for any chain
 */
export function selectionOf(options: {
  readonly at?: ChainPlace;
  readonly link?: bigint;
  readonly strip?: string;
}): Selection | undefined {
  const { at, link, strip } = options;
  if (at !== undefined) {
    return { arrangement: 'single', from: at, to: at };
  }
  if (link === 0n) {
    throw usageError('there is no link 0', 'use --link 1 for the link between executions 0 and 1');
  }
  if (link !== undefined) {
    return { arrangement: 'link', from: link - 1n, to: link };
  }
  return strip === undefined ? undefined : parseStrip(strip);
}

function parseStrip(text: string): Selection {
  const [from, to, ...others] = text.split('..').map(parsePlace);
  if (from === undefined || to === undefined || others.length > 0) {
    throw usageError(
      `--strip ${JSON.stringify(text)} is not a range`,
      'write a range such as 0..7 or alpha^1..alpha^2',
    );
  }
  if (typeof from === 'bigint' && typeof to === 'bigint' && from > to) {
    throw usageError(`--strip ${text} ends before it starts`);
  }
  return { arrangement: 'strip', from, to };
}

const INDEX = /^\d{1,1000}$/;
const STARTS_WITH_NAME = /^\s*[^\s\d.+-]/;
/** Inputs that are followed by an exponent or a failure, as in `0^3` and `011 p0@1`. */
const STARTS_WITH_INPUTS = /^\s*\d+(?:\^|[²-⁹]|\s+p)/i;

/** Parses a place. Returns undefined for a mistyped index, such as `-1` or `2.5`. */
export function parsePlace(text: string): ChainPlace | undefined {
  if (INDEX.test(text)) {
    return isAmbiguous(text) ? text : BigInt(text);
  }
  return STARTS_WITH_NAME.test(text) || STARTS_WITH_INPUTS.test(text) ? text : undefined;
}

/** Whether a place is digits such as 100, which may be an index or the inputs of an execution. */
export function isAmbiguous(place: ChainPlace | undefined): boolean {
  return typeof place === 'string' && /^[0-2]{2,}$/.test(place);
}

/** Stand-ins for the commas and spaces inside an item, which must not separate items. */
const INNER_COMMA = '\0';
const INNER_SPACE = '\x01';

/** Splits a list of places, which may contain separators, as `A_{1,2}` and `000 p0@1-p1,p2` do. */
export function splitPlaces(list: string): readonly string[] {
  const masked = list
    .replace(/\{[^{}]*\}/g, (indices) => indices.replace(/\s/g, '').replaceAll(',', INNER_COMMA))
    .replace(/(?<=[:,-]p\d+),(?=p\d)/g, INNER_COMMA)
    .replace(/ +(?=p\d+[@!?/])/g, INNER_SPACE);
  return itemsOf(masked).map((item) =>
    item.replaceAll(INNER_COMMA, ',').replaceAll(INNER_SPACE, ' '),
  );
}
