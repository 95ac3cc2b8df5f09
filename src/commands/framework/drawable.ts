import type { Run } from '../../events/run.js';
import type { Model } from '../../kernel/model/model.js';
import { grouped, groupedCount } from '../../text/count.js';
import { Refusal } from './refusal.js';

/** With more messages, or more pictures of a run, than this, a drawing is unreadable. */
const [MOST_MESSAGES, MOST_PICTURES] = [1500, 400];
/** Each picture of a run draws all its messages again. More than this take longer than seconds. */
const MOST_DRAWN = 100_000;

/** Of a chain only what matters is drawn, so its executions can be larger. */
export const MOST_EXECUTIONS = 5000;
const MOST_CHAIN_MESSAGES = 2_500_000;

/** Throws Refusal for a run, or for a number of pictures of it, that is too large to be drawn. */
export function assertDrawable(
  { messages }: Run,
  pictures = 1,
  hint = 'as JSON it can be of any size',
): void {
  assertAtMost(MOST_MESSAGES, messages.length, 'message', hint);
  assertAtMost(MOST_PICTURES, pictures, 'picture', hint);
  const drawn = pictures * messages.length;
  if (drawn > MOST_DRAWN)
    throw tooLarge(
      `cannot draw ${groupedCount(messages.length, 'message')} in each of ${pictures} pictures: ` +
        `at most ${grouped(MOST_DRAWN)} in all`,
      hint,
    );
}

/** Throws Refusal for this many executions of a chain if they are too large for one picture. */
export function assertChainDrawable({ n, rounds }: Model, executions: number): void {
  if (executions > MOST_EXECUTIONS) throw tooManyExecutions();
  const messages = executions * n * (n - 1) * rounds;
  assertAtMost(MOST_CHAIN_MESSAGES, messages, 'message', 'draw fewer executions, or smaller ones');
}

export function tooManyExecutions(): Refusal {
  const hint = 'draw a part of the chain with --strip, --link or --at';
  return tooLarge(`cannot draw more than ${MOST_EXECUTIONS} executions`, hint);
}

function assertAtMost(most: number, found: number, noun: string, hint: string): void {
  if (found > most)
    throw tooLarge(`cannot draw ${groupedCount(found, noun)}: at most ${grouped(most)}`, hint);
}

export function tooLarge(message: string, hint: string): Refusal {
  return new Refusal({ code: 'picture.too-large', at: undefined, message, hint });
}
