import type { Value } from '../../../kernel/model/execution.js';
import { isWithin, type Model } from '../../../kernel/model/model.js';
import type { AlgorithmModel } from '../../../model/failures/adversary.js';
import type { Names } from '../../../support/text/names.js';
import { writeData } from './data-text.js';
import { describe, ForeignValue, safeSnippet } from './describe.js';
import { copyMessage, NotPlainData } from './message.js';
import { InvalidDecisionError } from './misbehaviour.js';
import { namedValue } from './named-value.js';

/*
 * In a broadcast or with a custom property, a decision may be any data that a message may be. It
 * keeps the type `Value`, so code must compare decisions with `valueKey` and show them with
 * `valueText`.
 */

const OUTCOMES: readonly string[] = ['abort', 'commit'];

/** Whether this is one of the model's input values. */
export function isValue(value: unknown, { values = 2 }: Model): value is Value {
  return typeof value === 'number' && isWithin(value, 0, values - 1);
}

/** Whether the problem allows decisions that are not input values. */
export function allowsAnyData({ customProperty, isBroadcast }: AlgorithmModel): boolean {
  return customProperty !== undefined || isBroadcast === true;
}

/** Whether a result of `decide` means "no decision". See `analyses/plan/reading.ts` for `null`. */
export function isUndecided(answer: unknown, model: AlgorithmModel): boolean {
  if (answer !== null) return answer === undefined;
  return model.adversary === 'byzantine' ? model.reading === 'nullable' : !allowsAnyData(model);
}

const modelsWithNull = new WeakSet<Model>();

/** Whether a process has decided `null` in a run or a search that used this model object. */
export function hasDecidedNull(model: Model): boolean {
  return modelsWithNull.has(model);
}

/**
 * The value that a process decides with this result of `decide`, if any.
 * @throws InvalidDecisionError if that result is not allowed
 */
export function checkedDecision(answer: unknown, model: AlgorithmModel): Value | undefined {
  if (isUndecided(answer, model)) return undefined;
  if (answer === null) modelsWithNull.add(model);
  const value = decidedValue(answer, model);
  if (value === undefined) throw new InvalidDecisionError(describe(answer));
  return value;
}

/**
 * The decision for a result of `decide`, or undefined if it is not a valid decision. With Byzantine
 * failures any data is a decision, because a forged message may be the cause. It violates validity.
 */
export function decidedValue(answer: unknown, model: AlgorithmModel): Value | undefined {
  if (isUndecided(answer, model)) return undefined;
  if (model.reading === 'booleans' && typeof answer === 'number') return undefined;
  if (isValue(answer, model)) return Math.abs(answer);
  const spelled = spelledValue(answer, model);
  if (spelled !== undefined) return spelled;
  const isName = model.keepsNames && isValue(valueNamedBy(answer, model), model);
  if (!isName && !allowsAnyData(model) && model.adversary !== 'byzantine') return undefined;
  const source = ForeignValue.is(answer) ? answer.source : undefined;
  const foreign = { $text: source, ...(isName && { $word: wordOf(answer) }) };
  try {
    return normalized(copyMessage(source === undefined ? answer : foreign)) as Value;
  } catch (error) {
    if (error instanceof NotPlainData) return undefined;
    throw error;
  }
}

/** The value that a boolean or a value's name stands for, unless it is other data. */
function spelledValue(answer: unknown, model: AlgorithmModel): Value | undefined {
  const isCommit = model.statedProblem?.validity === 'commit';
  if (typeof answer === 'boolean')
    return isCommit || !allowsAnyData(model) ? Number(answer) : undefined;
  // Where names are kept, the standard properties convert them in `comparedValue`.
  const named = model.keepsNames ? undefined : valueNamedBy(answer, model);
  const word = isCommit ? wordOf(answer) : undefined;
  const value =
    named ?? (typeof word === 'string' ? OUTCOMES.indexOf(word.toLowerCase()) : undefined);
  return isValue(value, model) ? value : undefined;
}

function valueNamedBy(answer: unknown, { valueNames }: AlgorithmModel): Value | undefined {
  return namedValue({ $word: wordOf(answer) }, valueNames);
}

/** A string, or the value of an enum member. */
function wordOf(answer: unknown): string | number | undefined {
  if (typeof answer === 'string') return answer;
  return ForeignValue.is(answer) ? answer.word : undefined;
}

/** A frozen copy that depends only on the content, not on the order of fields or the sign of 0. */
function normalized(data: unknown): unknown {
  if (typeof data !== 'object' || data === null) return data === 0 ? 0 : data;
  if (Array.isArray(data)) return Object.freeze(Array.from(data, normalized));
  const fields = Object.entries(data).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.freeze(Object.fromEntries(fields.map(([key, part]) => [key, normalized(part)])));
}

/** A key that is equal for two results of `decidedValue` exactly if they have the same content. */
export function valueKey(value: unknown): string {
  return writeData(value);
}

/** Maximum number of characters of a decision to show. */
const MAX_TEXT_LENGTH = 60;

/** A decided value on one line, or "nothing" if there is none. */
export function valueText(value: unknown): string {
  if (value === undefined) return 'nothing';
  // A value from another language is stored as its text.
  const { $text } = Object(value);
  return safeSnippet(() => (typeof $text === 'string' ? $text : writeData(value)), MAX_TEXT_LENGTH);
}

/** Like `valueText`, but uses the value's name if it has one. */
export function namedValueText(value: unknown, names: readonly string[] | undefined): string {
  return (typeof value === 'number' && names?.[value]) || valueText(value);
}

/** A decision in a table or on a diagram, where a dash stands for none. */
export function decisionText(value: unknown, { values }: Names, dash = '-'): string {
  return value === undefined ? dash : namedValueText(value, values);
}

/** What to decide instead of an invalid value, if the problem has names for its values. */
export function decisionHint(model: AlgorithmModel): string | undefined {
  return model.statedProblem?.validity === 'commit'
    ? 'decide "commit" (or 1) or "abort" (or 0), or nothing (undefined or None) if it is too early'
    : undefined;
}
