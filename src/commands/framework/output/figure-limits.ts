import type { Model } from '../../../kernel/model/model.js';
import { grouped, groupedCount } from '../../../support/text/count.js';
import { CommandError } from '../command-error.js';

/** Beyond these numbers of messages or diagrams, a drawing of a run is unreadable. */
const [MAX_MESSAGES, MAX_PICTURES] = [1500, 400];
/** Each diagram redraws every message, so the total is limited to keep drawing fast. */
const MAX_DRAWN = 100_000;

/** A chain's diagram shows only the relevant messages, so its limits are higher. */
export const MAX_EXECUTIONS = 5000;
const MAX_CHAIN_MESSAGES = 2_500_000;

/** Throws CommandError if the run is too large to draw this many times. */
export function assertDrawable(
  { messages }: { readonly messages: readonly unknown[] },
  pictures = 1,
  hint = 'use --format json, which has no size limit',
): void {
  assertAtMost(MAX_MESSAGES, messages.length, 'message', hint);
  assertAtMost(MAX_PICTURES, pictures, 'diagram', hint);
  const drawn = pictures * messages.length;
  if (drawn > MAX_DRAWN)
    throw tooLarge(
      `cannot draw ${groupedCount(messages.length, 'message')} in each of ${pictures} diagrams ` +
        `(the limit is ${grouped(MAX_DRAWN)} in total)`,
      hint,
    );
}

/** Throws CommandError if this many executions do not fit in one diagram. */
export function assertChainDrawable(model: Model, executions: number): void {
  const part = fewerExecutionsOption(model);
  const hint = part ? fewerExecutions(part) : 'use fewer processes or rounds';
  if (executions > MAX_EXECUTIONS) throw tooManyExecutions(hint);
  assertAtMost(MAX_CHAIN_MESSAGES, executions * messagesIn(model), 'message', hint);
}

/** Whether `assertChainDrawable` allows this many executions. */
export function isChainDrawable(model: Model, executions: number): boolean {
  return executions <= MAX_EXECUTIONS && executions * messagesIn(model) <= MAX_CHAIN_MESSAGES;
}

function messagesIn({ n, rounds }: Model): number {
  return n * (n - 1) * rounds;
}

/** A hint suggests a part that is quick to draw, and not the largest one that is allowed. */
const SUGGESTED_EXECUTIONS = 8;

/** An option that selects a part of a long chain. Undefined if not even one execution fits. */
export function fewerExecutionsOption(model: Model): string | undefined {
  const fitting = Math.floor(MAX_CHAIN_MESSAGES / messagesIn(model));
  if (fitting === 0) return undefined;
  return fitting > 1 ? `--strip 0..${Math.min(fitting, SUGGESTED_EXECUTIONS) - 1}` : '--at 0';
}

function fewerExecutions(part = `--strip 0..${SUGGESTED_EXECUTIONS - 1}`): string {
  return `name fewer executions, or select part of a chain, such as ${part}`;
}

export function tooManyExecutions(hint = fewerExecutions()): CommandError {
  return tooLarge(`cannot draw more than ${MAX_EXECUTIONS} executions`, hint);
}

function assertAtMost(max: number, found: number, noun: string, hint: string): void {
  if (found > max)
    throw tooLarge(`cannot draw ${groupedCount(found, noun)} (the limit is ${grouped(max)})`, hint);
}

export function tooLarge(message: string, hint: string): CommandError {
  return new CommandError({ code: 'picture.too-large', at: undefined, message, hint });
}
