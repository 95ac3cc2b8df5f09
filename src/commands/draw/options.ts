import type { Failures, Model } from '../../kernel/model/model.js';
import type { AlgorithmModel } from '../../model/failures/adversary.js';
import { namesFor } from '../../model/problem/describe.js';
import type { ChainPlace } from '../../proof/check/places.js';
import type { Arrangement } from '../../report/figure-content/chain-figure.js';
import type { PictureFormat } from '../../report/figure-content/formats.js';
import type { TableOptions } from '../../report/figure-content/table/planned-row.js';
import type { Strategy } from '../../similarity/generate/strategy.js';
import type { Names } from '../../support/text/names.js';
import { usageError } from '../framework/command-error.js';
import type { ModelOptions } from '../model/model-of.js';
import type { QuestionOptions } from '../model/question.js';
import { figureNames } from '../options/figure-names.js';
import type { PictureSize } from '../options/picture.js';

export interface DrawOptions
  extends Omit<Partial<ModelOptions>, 'values'>,
    SelectionOptions,
    QuestionOptions,
    Omit<TableOptions, keyof PictureSize>,
    PictureSize {
  readonly animate?: true | undefined;
  readonly levels?: true | undefined;
  readonly outline?: true | undefined;
  readonly ends?: true | undefined;
  readonly blankExecutions?: string | undefined;
  /** `--values`, whose usual name belongs to `--no-values` here. */
  readonly valueCount?: number | undefined;
  readonly first?: number | undefined;
  readonly strategy?: Strategy | 'shortest' | undefined;
  readonly format?: PictureFormat | undefined;
  readonly output: string;
}

/** Executions on the command line may have failures for which there is no chain. */
export interface GivenOptions extends Omit<DrawOptions, 'failures'> {
  readonly failures?: Failures | 'clean-crash' | undefined;
}

/** The part of a chain to draw: its executions `from` to `to`. */
export interface Selection {
  readonly arrangement: Arrangement;
  readonly from: ChainPlace;
  readonly to: ChainPlace;
}

export interface SelectionOptions {
  readonly at?: ChainPlace | undefined;
  readonly link?: bigint | undefined;
  readonly strip?: string | undefined;
}

/**
 * The part that the options select, or undefined for the whole chain.
 * @throws CommandError if the selection is invalid for any chain
 */
export function selectionOf({ at, link, strip }: SelectionOptions): Selection | undefined {
  if (at !== undefined) return { arrangement: 'single', from: at, to: at };
  if (link === 0n)
    throw usageError('there is no link 0', 'use --link 1 for the link between executions 0 and 1');
  if (link !== undefined) return { arrangement: 'link', from: link - 1n, to: link };
  return strip === undefined ? undefined : parseStrip(strip);
}

function parseStrip(text: string): Selection {
  const [from, to, ...others] = text.split('..').map(parsePlace);
  if (from === undefined || to === undefined || others.length > 0)
    throw usageError(
      `--strip ${JSON.stringify(text)} is not a range`,
      'write a range such as 0..7 or alpha^1..alpha^2',
    );
  if (typeof from === 'bigint' && typeof to === 'bigint' && from > to)
    throw usageError(`--strip ${text} ends before it starts`);
  return { arrangement: 'strip', from, to };
}

/**
 * An index, an execution or a label. Anything else that starts like a number is a mistyped index.
 * Digits that may also be inputs stay as they were typed, until `placeIn` decides.
 */
export function parsePlace(text: string): ChainPlace | undefined {
  if (/^\d{1,1000}$/.test(text)) return MAY_BE_INPUTS.test(text) ? text : BigInt(text);
  return /^\s*[^\s\d.+-]/.test(text) || /^\s*\d+(?:\^|[²-⁹]|\s+p)/i.test(text) ? text : undefined;
}

const MAY_BE_INPUTS = /^[0-2]{2,}$/;

/** Whether a place is a number that also spells the inputs of an execution. */
export function spellsInputs(place: ChainPlace, { n, values = 2 }: Model): boolean {
  const isDigits = typeof place === 'string' && MAY_BE_INPUTS.test(place);
  return isDigits && place.length === n && [...place].every((digit) => Number(digit) < values);
}

/** Reads digits as an index, unless the chain is known to end before it and they spell inputs. */
export function placeIn(
  place: ChainPlace,
  chain?: { readonly model: Model; readonly last: bigint },
): ChainPlace {
  if (typeof place === 'bigint' || !MAY_BE_INPUTS.test(place)) return place;
  return chain && BigInt(place) > chain.last && spellsInputs(place, chain.model)
    ? place
    : BigInt(place);
}

/** A diagram numbers processes as its input does, and names values as its problem does. */
export function drawnNames(model: AlgorithmModel, options: Omit<DrawOptions, 'failures'>): Names {
  return namesFor(model, figureNames(options) ?? {});
}
