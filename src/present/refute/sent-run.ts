import type { Execution } from '../../kernel/model/execution.js';
import type { MessageSlot } from '../../lower-bound/failures/delivery.js';
import type { Event, Run } from '../../run/run.js';
import { unfold } from '../../run/unfold.js';

/** The run of an algorithm that sends only these messages; without them, all are sent. */
export function sentRun(
  execution: Execution,
  rounds: number,
  sent: readonly MessageSlot[] | undefined,
): Run {
  const run = unfold(execution, rounds);
  if (sent === undefined) return run;
  const keyOf = ({ from, to, round }: Partial<MessageSlot>) => `${from} ${to} ${round}`;
  const keys = new Set(sent.map(keyOf));
  const messages = run.messages.filter((it) => keys.has(keyOf(it)));
  const numbers = new Map(messages.map((it, number) => [it, number]));
  const renumbered = (event: Event): readonly Event[] => {
    if (!('message' in event)) return [event];
    const message = numbers.get(run.messages[event.message]!);
    return message === undefined ? [] : [{ ...event, message }];
  };
  return { ...run, messages, events: run.events.map((log) => log.flatMap(renumbered)) };
}
