import type { Model } from '../../kernel/model/model.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { length } from '../../lower-bound/chain/derivation.js';
import type { Excerpt, NumberedStep } from '../../lower-bound/chain/excerpt.js';
import { findMilestone } from '../../lower-bound/chain/find-milestone.js';
import { type ChainPlace, isAt } from '../../lower-bound/check/places.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import { Definitions } from '../../model/notation/definitions.js';
import {
  familyMembers,
  formatTextbookName,
  parseTextbookName,
  textbookNameOf,
} from '../../model/notation/textbook-name.js';
import { visible } from '../../text/escape.js';
import { quote } from '../../text/json.js';
import { usageError } from '../framework/command-error.js';
import { assertChainDrawable } from '../framework/drawable.js';
import { assertApplicable } from '../framework/option-rules.js';
import { itemsOf } from '../options/list.js';
import { namedExecution } from '../options/named-execution.js';
import { parsePlace, type Selection, type SelectionOptions } from './options.js';

/* Finds the executions that the arguments and options of `draw` give by name. */

/** Whether an argument is meant as a name or a family of names, even if it is not a valid one. */
export function looksLikeName(text: string): boolean {
  return (
    parseTextbookName(text) !== undefined || /^\$?\\?(?:[αβ]|alpha|beta)[_^ⱼ][^./]*$/.test(text)
  );
}

/**
 * The executions that have these names, such as α_1^2 or the family α_j^2.
 * @throws CommandError for any other argument
 */
export function namedExcerpt(
  model: Model,
  texts: readonly string[],
  options: SelectionOptions,
): Excerpt {
  const names = texts.flatMap((text) => {
    const name = parseTextbookName(text);
    if (name) return familyMembers(name, model.n);
    throw usageError(
      `${quote(text)} is not the name of an execution`,
      'give i as a number, as in alpha_2^1, or alpha_j^1 for every j',
    );
  });
  assertApplicable(options, 'executions');
  assertChainDrawable(model, names.length);
  const steps = names.map((name, i): NumberedStep => {
    const execution = namedExecution(name, model);
    if (executionFault(model, execution))
      throw usageError(`${formatTextbookName(name)} has too many failures for f=${model.f}`);
    return { index: BigInt(i), execution, witness: undefined, name: textbookNameOf(execution) };
  });
  return { model, steps };
}

/** The first and last index of a selection in a generated chain. */
export function rangeIn(chain: Chain, selection: Selection): readonly [bigint, bigint] {
  const indexOf = (place: ChainPlace): bigint => {
    if (typeof place === 'bigint') return place;
    const name = parseTextbookName(place);
    const index = name && findMilestone(chain, namedExecution(name, chain.model));
    if (index !== undefined) return index;
    throw usageError(
      `this chain has no execution ${placeName(place)}`,
      `use an index from 0 to ${length(chain.derivation)}`,
    );
  };
  const [from, to] = [indexOf(selection.from), indexOf(selection.to)];
  if (from > to) throw usageError('--strip ends before it starts');
  return [from, to];
}

/** The indices of the executions in the list of `--blank-executions`. */
export function blankIndicesIn(excerpt: Excerpt, listed: string): ReadonlySet<bigint> {
  const indices = placesIn(listed).flatMap((item) => {
    const ends = item.split('..').map(parsePlace);
    if (ends.length > 2 || ends.includes(undefined))
      throw usageError(
        `--blank-executions: ${quote(item)} is not an index, a name or a range`,
        'write a list such as 2,4..6 or alpha_1^0,alpha_2^0',
      );
    const places = ends.map((end) => positionIn(excerpt, end!));
    return excerpt.steps.slice(Math.min(...places), Math.max(...places) + 1).map((it) => it.index);
  });
  return new Set(indices);
}

/** The items of a list, in which a comma between braces belongs to a name such as `A_{1,2}`. */
function placesIn(listed: string): readonly string[] {
  const hidden = listed.replace(/\{[^{}]*\}/g, (indices) =>
    indices.replace(/\s/g, '').replaceAll(',', '\0'),
  );
  return itemsOf(hidden).map((it) => it.replaceAll('\0', ','));
}

/** @throws CommandError if the excerpt has no such execution */
function positionIn({ model, steps, definitions }: Excerpt, place: ChainPlace): number {
  const isWanted = isAt(place, definitions ?? new Definitions(model, 0));
  const position = steps.findIndex((step) => isWanted({ ...step, label: step.name }));
  if (position >= 0) return position;
  throw usageError(
    `the figure has no execution ${placeName(place)}`,
    `its executions have the indices ${steps[0]!.index} to ${steps.at(-1)!.index}`,
  );
}

export function placeName(place: ChainPlace): string {
  const name = parseTextbookName(String(place));
  return name ? formatTextbookName(name) : visible(String(place));
}
