import type { Event, Run } from '../../events/run.js';
import { unfold } from '../../events/unfold.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { SentMessage } from '../../lower-bound/failures/delivery.js';

/** With more processes or longer text, Byzantine messages are drawn without their content. */
const MAX_LABELLED = { n: 10, characters: 12 };

/**
 * The run restricted to the messages in `sent` and those that are withheld. Keeps all messages if
 * `sent` is undefined. Byzantine messages are labelled in rounds in which their sender deviates.
 */
export function sentRun(
  execution: Execution,
  rounds: number,
  sent: readonly SentMessage[] | undefined,
): Run {
  const run = unfold(execution, rounds);
  if (sent === undefined) return run;
  const keyOf = ({ from, to, round }: Partial<SentMessage>) => `${from} ${to} ${round}`;
  const texts = new Map(sent.map((it) => [keyOf(it), it.text]));
  const kept = run.messages.filter((it) => texts.has(keyOf(it)) || it.tampered === 'withheld');
  const numbers = new Map(kept.map((it, number) => [it, number]));
  const renumbered = (event: Event): readonly Event[] => {
    if (!('message' in event)) return [event];
    const message = numbers.get(run.messages[event.message]!);
    return message === undefined ? [] : [{ ...event, message }];
  };
  const deviating = new Set(kept.flatMap((it) => (it.tampered ? `${it.from} ${it.round}` : [])));
  const hasRoom = run.events.length <= MAX_LABELLED.n;
  const messages = kept.map((it) => {
    const label = hasRoom && deviating.has(`${it.from} ${it.round}`) && texts.get(keyOf(it));
    return label && label.length <= MAX_LABELLED.characters ? { ...it, label } : it;
  });
  return { ...run, messages, events: run.events.map((log) => log.flatMap(renumbered)) };
}
