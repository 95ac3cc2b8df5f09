import type { Chain } from '../../lower-bound/chain/chain.js';
import type { Excerpt, NumberedStep } from '../../lower-bound/chain/excerpt.js';
import { DecisionTracker } from '../../lower-bound/chain/forced-decision.js';
import { namedExecution } from '../../lower-bound/chain/named-execution.js';
import {
  familyMembers,
  formatTextbookName,
  namesHint,
  parseTextbookName,
  type TextbookName,
  textbookNameOf,
} from '../../lower-bound/chain/textbook-name.js';
import { quote } from '../../text/json.js';
import { usageError } from '../framework/command-error.js';
import { assertChainDrawable } from '../framework/drawable.js';
import { itemsOf } from '../options/list.js';
import { assertNoSelection } from './excerpt.js';
import { type ChainPlace, parsePlace, type Selection, type SelectionOptions } from './options.js';

/* Finds the executions that the arguments and options of `draw` give by name. */

/** Whether an argument is meant as a name or a family of names, even if it is not a valid one. */
export function looksLikeName(text: string): boolean {
  return (
    parseTextbookName(text) !== undefined || /^\$?\\?(?:[αβ]|alpha|beta)[_^ⱼ][^./]*$/.test(text)
  );
}

/**
 * The executions of a generated chain that have these names, such as α_1^2 or the family α_j^2.
 * @throws CommandError for any other argument
 */
export function namedExcerpt(
  chain: Chain,
  texts: readonly string[],
  options: SelectionOptions,
): Excerpt {
  const { model } = chain;
  const members = texts.flatMap((text) => familyMembers(text, model.n));
  assertNoSelection(options);
  assertChainDrawable(model, members.length);
  const steps = members.map((text, i) => {
    const name = parseTextbookName(text, model.n);
    if (name) return { ...stepNamed(chain, name), index: BigInt(i) };
    throw usageError(
      `${quote(text)} is not the name of an execution`,
      'give i as a number, as in alpha_2^1, or alpha_j^1 for every j',
    );
  });
  return { model, steps };
}

function stepNamed(chain: Chain, name: TextbookName): NumberedStep {
  const step = namedExecution(chain, name);
  if (step) return step;
  const missing = formatTextbookName(name, chain.model.n);
  throw usageError(`this chain has no execution ${missing}`, namesIn(chain));
}

function namesIn(chain: Chain): string {
  const { n } = chain.model;
  const has = (i: number, j: number): boolean => !!namedExecution(chain, { letter: 'α', i, j });
  if (has(0, 1)) return namesHint(chain.model);
  const ends = has(1, 0) ? `α^0 to α^${n}` : `α^0 or α^${n}`;
  return `use ${ends}, or --at with a position; only the one-round crash chain has α_j^i and β_j^i`;
}

/** The first and last index of a selection in a generated chain. */
export function rangeIn(chain: Chain, selection: Selection): readonly [bigint, bigint] {
  return rangeOf(selection, (it) => (typeof it === 'bigint' ? it : stepNamed(chain, it).index));
}

/** The selected part of a whole chain, with the decision that the links before it force. */
export function selectedPart(whole: Excerpt, selection: Selection): Excerpt {
  const [from, to] = rangeOf(selection, (it) => indexIn(whole, it, 'the chain'));
  const tracker = new DecisionTracker(whole.model);
  const forced = whole.steps.slice(0, Number(from) + 1).map((step) => tracker.next(step));
  return {
    ...whole,
    steps: whole.steps.slice(Number(from), Number(to) + 1),
    forced: forced.at(-1),
  };
}

function rangeOf(
  selection: Selection,
  indexOf: (position: ChainPlace) => bigint,
): readonly [bigint, bigint] {
  const [from, to] = [indexOf(selection.from), indexOf(selection.to)];
  if (from > to) throw usageError('--strip ends before it starts');
  return [from, to];
}

/** The indices of the executions in the list of `--blank-executions`. */
export function blankIndicesIn(excerpt: Excerpt, listed: string): ReadonlySet<bigint> {
  const indices = itemsOf(listed).flatMap((item) => {
    const ends = item.split('..').map(parsePlace);
    if (ends.length > 2 || ends.includes(undefined))
      throw usageError(
        `--blank-executions: ${quote(item)} is not an index, a name or a range`,
        'write a list such as 2,4..6 or alpha_1^0,alpha_2^0',
      );
    const places = ends.map((end) => {
      const index = indexIn(excerpt, end!, 'the figure');
      return excerpt.steps.findIndex((step) => step.index === index);
    });
    return excerpt.steps.slice(Math.min(...places), Math.max(...places) + 1).map((it) => it.index);
  });
  return new Set(indices);
}

/** @throws CommandError if the excerpt, which messages call `where`, has no such execution */
function indexIn({ model, steps }: Excerpt, position: ChainPlace, where: string): bigint {
  const wanted = typeof position === 'bigint' ? position : formatTextbookName(position, model.n);
  const step = steps.find(
    ({ index, execution }) => index === wanted || textbookNameOf(execution, model) === wanted,
  );
  if (step) return step.index;
  throw usageError(
    `${where} has no execution ${wanted}`,
    `its executions have the indices ${steps[0]!.index} to ${steps.at(-1)!.index}`,
  );
}
