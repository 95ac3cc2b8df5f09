import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { forgeriesIn } from '../../../model/failures/adversary.js';
import { lossAt, type MessageSlot } from '../../../model/failures/delivery.js';
import { forgeryTo, normalizeForgeries } from '../../../model/failures/forgery.js';
import { faultyIn, withFailures } from '../../../model/failures/omissions.js';
import { NO_MESSAGE } from '../../../model/notation/forgery-notation.js';

/* What a click does to a Byzantine execution. The result may have too many Byzantine processes. */

/** The text of a forged message, `NO_MESSAGE`, or undefined to follow the algorithm. */
export type ForgeryChoice = string | undefined;

export function choiceAt(run: Execution, slot: MessageSlot): ForgeryChoice {
  if (!lossAt(run, slot)) return undefined;
  const own = forgeriesIn(run).find((it) => it.process === slot.from && it.round === slot.round);
  return own?.forged?.[slot.to] ?? NO_MESSAGE;
}

/** Sets one message. Its sender is Byzantine afterwards, even if it forges nothing. */
export function withChoice(
  run: Execution,
  slot: MessageSlot,
  choice: ForgeryChoice,
  model: Model,
): Execution {
  const isSlot = ({ from, to, round }: MessageSlot) =>
    from === slot.from && to === slot.to && round === slot.round;
  const byzantine = new Set([...faultyIn(run), slot.from]);
  return rebuilt(run, model, byzantine, (it) => (isSlot(it) ? choice : choiceAt(run, it)));
}

/** Makes a correct process Byzantine, or a Byzantine process correct. */
export function withByzantineToggled(run: Execution, p: number, model: Model): Execution {
  const byzantine = new Set(faultyIn(run));
  if (!byzantine.delete(p)) byzantine.add(p);
  return rebuilt(run, model, byzantine, (it) => choiceAt(run, it));
}

/** Turns crashes and omissions into withheld messages. Correct processes see no difference. */
export function withOnlyForgeries(run: Execution, model: Model): Execution {
  return rebuilt(run, model, faultyIn(run), (it) => choiceAt(run, it));
}

/**
 * The choices for one message, in the order in which clicks go through them: the algorithm's own
 * message, the other known messages, and none.
 */
export function choicesFor(
  honest: string | undefined,
  known: readonly string[],
): readonly ForgeryChoice[] {
  const others = known.filter((it) => it !== honest);
  return [undefined, ...others, ...(honest === undefined ? [] : [NO_MESSAGE])];
}

/** A forgery that equals the honest message counts as honest, so that every click has an effect. */
export function nextChoice(
  current: ForgeryChoice,
  honest: string | undefined,
  known: readonly string[],
): ForgeryChoice {
  const choices = choicesFor(honest, known);
  return choices[(current === (honest ?? NO_MESSAGE) ? 0 : choices.indexOf(current)) + 1];
}

function rebuilt(
  { inputs }: Execution,
  { rounds }: Model,
  byzantine: ReadonlySet<number>,
  choose: (slot: MessageSlot) => ForgeryChoice,
): Execution {
  const omissions = [...byzantine].flatMap((from) =>
    Array.from({ length: rounds }, (_, i) => {
      const choices = inputs.map((_, to) =>
        to === from ? undefined : choose({ from, to, round: i + 1 }),
      );
      const peers = [...inputs.keys()].filter((to) => choices[to] !== undefined);
      const textTo = (to: number) => (choices[to] === NO_MESSAGE ? undefined : choices[to]);
      return forgeryTo(from, i + 1, peers, textTo);
    }),
  );
  return withFailures(inputs, [], normalizeForgeries({ inputs, crashes: [], omissions }));
}
