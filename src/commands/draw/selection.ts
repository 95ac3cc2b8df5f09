import type { ChainPlace } from '../../proof/check/places.js';
import { quote } from '../../support/text/json.js';
import { usageError } from '../framework/command-error.js';
import { itemsOf } from '../options/list.js';

/* Parses the options that point into a chain. `places.ts` finds the places once it is known. */

/** An index, an execution or a label, or digits whose meaning depends on the chain. */
export type TypedPlace = ChainPlace | IndexOrInputs;

/** Digits such as 100, which may be an index or the inputs of an execution. */
export interface IndexOrInputs {
  readonly index: bigint;
  readonly inputs: string;
}

/** The executions `from` to `to`, inclusive. */
export interface PlaceRange {
  readonly from: TypedPlace;
  readonly to: TypedPlace;
}

/** The part of a chain to draw. */
export interface Selection extends PlaceRange {
  readonly arrangement: 'single' | 'link' | 'strip';
}

/**
 * Returns the part that `--at`, `--link` or `--strip` selects, or undefined for the whole chain.
 * @throws CommandError if the selection is invalid for any chain
 */
export function selectionOf(options: {
  readonly at: TypedPlace | undefined;
  readonly link: bigint | undefined;
  readonly strip: string | undefined;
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

/** Parses the list of `--blank-executions`. @throws CommandError if an item is invalid */
export function parseBlanks(list: string): readonly PlaceRange[] {
  return splitList(list).map((item) => {
    const ends = item.split('..').map(parsePlace);
    const [from] = ends;
    const to = ends.at(-1);
    if (from === undefined || to === undefined || ends.length > 2) {
      throw usageError(
        `--blank-executions: ${quote(item)} is not an index, a name or a range`,
        'write a list such as 2,4..6 or alpha_1^0,alpha_2^0',
      );
    }
    return { from, to };
  });
}

/** The frames `from` to `to` of a deck, inclusive and counted from 1. */
export interface FrameRange {
  readonly from: number;
  readonly to: number;
}

/** Parses the list of `--frames`. @throws CommandError if an item is invalid */
export function parseFrames(list: string): readonly FrameRange[] {
  return itemsOf(list).map((item) => {
    const [, first = '0', last = first] = /^(\d{1,9})(?:\.\.(\d{1,9}))?$/.exec(item) ?? [];
    const range = { from: Number(first), to: Number(last) };
    if (range.from < 1 || range.to < range.from) {
      throw usageError(
        `--frames: ${quote(item)} is not a frame or a range of frames`,
        'write a list such as 1..4,7; frames count from 1',
      );
    }
    return range;
  });
}

const SUBSCRIPT = /\{[^{}]*\}/g;
/** A comma, unless it is in a subscript such as `{1,2}` or between processes, as in `-p1,p2`. */
const SEPARATING_COMMA = /,(?!(?<=\{[^{}]*)[^{}]*\}|(?<=[:,-]p\d+,)p\d)/;
/** Spaces, unless a failure follows them, as in `000 p0@1`. */
const SEPARATING_SPACES = /\s+(?!\s|p\d+[@!?/])/;

/** Splits a list at its commas, or else at its spaces, into which PowerShell turns commas. */
function splitList(list: string): readonly string[] {
  const text = list.trim().replace(SUBSCRIPT, (subscript) => subscript.replace(/\s/g, ''));
  const separator = SEPARATING_COMMA.test(text) ? SEPARATING_COMMA : SEPARATING_SPACES;
  return text.split(separator).map((item) => item.trim());
}

const INDEX = /^\d{1,1000}$/;
const INPUTS = /^[0-2]{2,}$/;
const STARTS_WITH_NAME = /^\s*[^\s\d.+-]/;
/** Inputs that are followed by an exponent or a failure, as in `0^3` and `011 p0@1`. */
const STARTS_WITH_INPUTS = /^\s*\d+(?:\^|[²-⁹]|\s+p)/i;

/** Parses a place. Returns undefined for a mistyped index, such as `-1` or `2.5`. */
export function parsePlace(text: string): TypedPlace | undefined {
  if (INDEX.test(text)) {
    const index = BigInt(text);
    return INPUTS.test(text) ? { index, inputs: text } : index;
  }
  return STARTS_WITH_NAME.test(text) || STARTS_WITH_INPUTS.test(text) ? text : undefined;
}

export function isAmbiguous(place: TypedPlace | undefined): place is IndexOrInputs {
  return typeof place === 'object';
}
