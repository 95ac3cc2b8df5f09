import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import { Definitions, indicesOf } from '../../model/notation/definitions.js';
import {
  type IndexValues,
  modelValues,
  variablesOf,
} from '../../model/notation/index-expression.js';
import { textbookNameIn } from '../../model/notation/parse.js';
import { type ExecutionPattern, formatName, formatPattern } from '../../model/notation/pattern.js';
import { isSame } from '../../model/notation/same-execution.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import { type ChainPlace, isAt, knownPattern } from '../../proof/check/places.js';
import { parseLeniently, readExecution, resolvePattern } from '../../proof/read/execution.js';
import { plainNotation } from '../../proof/read/markup.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { stepsFrom } from '../../similarity/chain/chain.js';
import { length } from '../../similarity/chain/derivation.js';
import type { Excerpt, NumberedStep } from '../../similarity/chain/excerpt.js';
import { findMilestone } from '../../similarity/chain/find-milestone.js';
import { Reading } from '../../support/input/reading.js';
import { grouped } from '../../support/text/count.js';
import { visible } from '../../support/text/escape.js';
import { quote } from '../../support/text/json.js';
import { list } from '../../support/text/list.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { exists } from '../framework/host/files.js';
import { assertChainDrawable } from '../framework/output/drawable.js';
import { noExecutionError } from '../options/execution.js';
import { itemsOf } from '../options/list.js';
import {
  parsePlace,
  placeIn,
  type Selection,
  type SelectionOptions,
  selectionOf,
  spellsInputs,
} from './options.js';

/* Finds the executions that the arguments and options of `draw` give by name. */

/** Whether an argument is meant as a name or a family of names, even if it is not a valid one. */
export function looksLikeName(text: string): boolean {
  return textbookNameIn(text) !== undefined || /^\$?\\?(?:[αβ]|alpha|beta)[_^ⱼ][^./]*$/.test(text);
}

/** Whether the arguments are executions, at least one of which is more than a name. */
export async function areExecutions(context: Context, texts: readonly string[]): Promise<boolean> {
  const [first = ''] = texts;
  if (!texts.some(isWrittenOut) || !(isWrittenOut(first) || looksLikeName(first))) return false;
  // A file whose name is plain notation can be drawn as ./0110.
  return PLAIN_START.test(first) || !(await exists(context.files, first));
}

const PLAIN_START = /^\d+(\s|$)/;

/** A mistake after the inputs or after a name is reported as such, and not as a missing file. */
function isWrittenOut(text: string): boolean {
  if (PLAIN_START.test(text) || /^\$?\d+\^/.test(text)) return true;
  const { syntax } = parseLeniently(text, { model: {} });
  if (syntax.kind === 'invalid') return looksLikeName(text) && /\sp/.test(text);
  if (syntax.kind === 'parsed') return true;
  return syntax.pattern.start.kind === 'inputs' || syntax.pattern.failures.length > 0;
}

/**
 * The executions that have these names, such as α_1^2 or the family α_j^2.
 * @throws CommandError for any other argument
 */
export function namedExcerpt(context: Context, model: Model, texts: readonly string[]): Excerpt {
  const members = texts.flatMap((text) => familyMembers(text, model.n));
  context.assertApplicable('executions');
  assertChainDrawable(model, members.length);
  const steps = members.map(({ pattern, variables }, i): NumberedStep => {
    const found = resolvePattern(pattern, model, 0, variables);
    if (found.kind === 'no-execution') throw usageError(found.message, found.hint);
    const name = formatPattern(pattern, { ...modelValues(model), ...variables });
    if (found.kind === 'fault' || executionFault(model, found.execution))
      throw usageError(`${name} has too many failures for f=${model.f}`);
    return { index: BigInt(i), execution: found.execution, witness: undefined, name };
  });
  return { model, steps, isList: true };
}

/** The members of a family such as α^i or α_j^1, in the order of the chain, or a single name. */
function familyMembers(
  text: string,
  n: number,
): readonly { readonly pattern: ExecutionPattern; readonly variables: IndexValues }[] {
  const start = textbookNameIn(text);
  if (start === undefined)
    throw usageError(
      `${quote(text)} is not the name of an execution`,
      'give i as a number, as in alpha_2^1, or alpha_j^1 for every j',
    );
  const pattern = { start, failures: [], variables: variablesOf(indicesOf(start)), at: 0 };
  if (pattern.variables.join() === 'i') {
    // α^n has no process left to crash or to change its input, so other families end earlier.
    const length = start.letter === 'α' && start.lower.length === 0 ? n + 1 : n;
    return Array.from({ length }, (_, i) => ({ pattern, variables: { i } }));
  }
  if (start.lower[0]?.text !== 'j') return [{ pattern, variables: {} }];
  const members = Array.from({ length: n }, (_, j) => ({ pattern, variables: { j } }));
  return start.letter === 'α' ? members : members.reverse();
}

/** The first and last index of a selection in a generated chain. */
export function rangeIn(chain: Chain, selection: Selection, first = 0): readonly [bigint, bigint] {
  const last = length(chain.derivation);
  const indexOf = (typed: ChainPlace): bigint => {
    const place = placeIn(typed, { model: chain.model, last });
    if (typeof place === 'bigint') return place;
    const read = readExecution(place, { model: chain.model, reading: new Reading(false, first) });
    if (read.kind === 'no-execution') throw noExecutionError(read, place);
    const index = read.kind === 'invalid' ? undefined : findExecution(chain, read.execution);
    if (index !== undefined) return index;
    const searched = last > MAX_SEARCHED ? ` among its first ${grouped(MAX_SEARCHED)}` : '';
    throw usageError(
      `this chain has no execution ${placeName(place)}${searched}`,
      `use an index from 0 to ${last}`,
    );
  };
  const [from, to] = [indexOf(selection.from), indexOf(selection.to)];
  if (from > to) throw usageError('--strip ends before it starts');
  return [from, to];
}

/** The number of links that are searched for an execution without a textbook name. */
const MAX_SEARCHED = 20_000;

function findExecution(chain: Chain, wanted: Execution): bigint | undefined {
  const milestone = textbookNameOf(wanted) === undefined ? undefined : findMilestone(chain, wanted);
  if (milestone !== undefined) return milestone;
  const { rounds } = chain.model;
  let index = 0n;
  for (const { execution } of stepsFrom(chain)) {
    if (execution.crashes.length === wanted.crashes.length && isSame(execution, wanted, rounds))
      return index;
    if (++index > MAX_SEARCHED) break;
  }
  return undefined;
}

/** Points out each number in the options that could be meant as an index or as inputs. */
export async function noteIndices(
  context: Context,
  options: SelectionOptions & { readonly blankExecutions?: string | undefined },
  chain: { readonly model: Model; readonly last: bigint },
): Promise<void> {
  const places = [...new Set(askedPlaces(options))];
  const hasIndex = places.some((it) => /^\d+$/.test(String(it)) && !spellsInputs(it, chain.model));
  for (const place of places.filter((it) => spellsInputs(it, chain.model))) {
    const index = placeIn(place, chain);
    if (index === place && hasIndex)
      await context.note(`note: ${place} is read as inputs, because there is no such index\n`);
    if (index === place || index === 0n) continue;
    const inputs = String(place).replace(/^./, '$&^{1}');
    await context.note(
      `note: ${place} is read as the index ${index}; for these inputs, write "${inputs}"\n`,
    );
  }
}

function askedPlaces(
  options: SelectionOptions & { readonly blankExecutions?: string | undefined },
): readonly ChainPlace[] {
  const selection = selectionOf(options);
  const blanks = placesIn(options.blankExecutions ?? '').flatMap((item) => item.split('..'));
  return selection ? [selection.from, selection.to, ...blanks] : blanks;
}

/** The indices of the executions in the list of `--blank-executions`. */
export function blankIndicesIn(excerpt: Excerpt, listed: string, first = 0): ReadonlySet<bigint> {
  const indices = placesIn(listed).flatMap((item) => {
    const ends = item.split('..').map(parsePlace);
    if (ends.length > 2 || ends.includes(undefined))
      throw usageError(
        `--blank-executions: ${quote(item)} is not an index, a name or a range`,
        'write a list such as 2,4..6 or alpha_1^0,alpha_2^0',
      );
    const places = ends.map((end) => positionIn(excerpt, end!, first));
    return excerpt.steps.slice(Math.min(...places), Math.max(...places) + 1).map((it) => it.index);
  });
  return new Set(indices);
}

/** Titles executions as the options ask for them, or else as their statement calls them. */
export function withAskedNames(
  excerpt: Excerpt,
  options: SelectionOptions & { readonly blankExecutions?: string | undefined },
): Excerpt {
  const { definitions } = excerpt;
  if (definitions === undefined) return excerpt;
  const labels = new Set(excerpt.steps.map((it) => it.name));
  const asked = askedPlaces(options).flatMap((place) => {
    const pattern = typeof place === 'string' ? knownPattern(place, definitions) : undefined;
    if (pattern?.start.kind !== 'name') return [];
    const name = formatPattern(pattern, modelValues(definitions.model));
    // A step that has this very name keeps it, and its equals keep theirs.
    const own = [formatPattern(pattern), name].find((it) => labels.has(it));
    const isWanted: ReturnType<typeof isAt> = own
      ? (it) => it.label === own
      : isAt(place, definitions);
    return { name: own ?? name, isWanted };
  });
  const steps = excerpt.steps.map((step, i) => {
    const found = asked.find((it) => it.isWanted({ ...step, label: step.name }));
    return { ...step, name: found?.name ?? excerpt.statedNames?.[i] ?? step.name };
  });
  return { ...excerpt, steps };
}

/** An execution in an argument, and the number of the witness of the link that leads to it. */
interface TypedStep {
  readonly text: string;
  readonly witness: number | undefined;
}

/** Splits an argument such as `A_{2,0} ~p1 B_{2,0}` at its links. */
export function stepsIn(argument: string): readonly TypedStep[] {
  const [start, ...rest] = plainNotation(argument).split(/~(?:p(\d+)(?=\s))?/);
  if (rest.length === 0) return [{ text: argument, witness: undefined }];
  const later = rest.flatMap((witness, i) =>
    i % 2 ? [] : { text: rest[i + 1]!.trim(), witness: witness ? Number(witness) : undefined },
  );
  return [{ text: start!.trim(), witness: undefined }, ...later];
}

/** @throws CommandError unless the arguments after a file are names, or links between names */
export function assertNames(texts: readonly string[]): void {
  for (const text of texts) {
    const ends = plainNotation(text)
      .split('≈')
      .map((it) => visible(it.trim()));
    if (ends.length > 1)
      throw usageError(
        'a ≈ stands for many links, so it cannot be drawn as one',
        `use --strip "${ends[0]}..${ends.at(-1)}", perhaps with --ends`,
      );
    const steps = stepsIn(text);
    const wrong = steps.find(
      (it) => parseLeniently(it.text, { model: {} }).syntax.kind === 'invalid',
    );
    if (wrong)
      throw usageError(
        steps.length > 1
          ? `expected an execution on each side of ~, found ${quote(wrong.text)}`
          : 'cannot draw several files',
        'pass one file, perhaps followed by names such as "A_{2,j}" or a link such as "A_1 ~ B_1"',
      );
  }
}

/** The items of a list, which may have commas and spaces, as `A_{1,2}` and `000 p0@1-p1,p2` do. */
function placesIn(listed: string): readonly string[] {
  const hidden = listed.replace(/\{[^{}]*\}/g, (indices) =>
    indices.replace(/\s/g, '').replaceAll(',', '\0'),
  );
  const joined = hidden
    .replace(/(?<=[:,-]p\d+),(?=p\d)/g, '\0')
    .replace(/ +(?=p\d+[@!?/])/g, '\x01');
  return itemsOf(joined).map((item) => item.replaceAll('\0', ',').replaceAll('\x01', ' '));
}

/** @throws CommandError if the excerpt has no such execution */
function positionIn(
  { model, steps, definitions }: Excerpt,
  typed: ChainPlace,
  first: number,
): number {
  const isIndex = steps.some(({ index }) => index === placeIn(typed));
  const place = !isIndex && spellsInputs(typed, model) ? typed : placeIn(typed);
  const isWanted = isAt(place, definitions ?? new Definitions(model, first));
  const position = steps.findIndex((step) => isWanted({ ...step, label: step.name }));
  if (position >= 0) return position;
  throw usageError(
    `the figure has no execution ${placeName(place)}`,
    `its executions have the indices ${indicesText(steps)}`,
  );
}

/** A range, or else each index with the name of its execution. */
function indicesText(steps: readonly NumberedStep[]): string {
  const names = new Map(steps.map((it) => [it.index, it.name]));
  const first = steps[0]!.index;
  const last = steps.at(-1)!.index;
  if (last - first < names.size) return `${first} to ${last}`;
  return list(
    [...names].map(([index, name]) => (name ? `${index} (${visible(name)})` : `${index}`)),
  );
}

export function placeName(place: ChainPlace): string {
  const name = textbookNameIn(String(place));
  return name ? formatName(name) : visible(String(place));
}
