import type { Picture } from '../../../../draw/model/picture.js';
import type { Execution } from '../../../../kernel/model/execution.js';
import type { Event, Message, Run } from '../../../../model/events/run.js';
import { unfoldOnly } from '../../../../model/events/unfold.js';
import type { SentMessage } from '../../../../model/failures/delivery.js';

/** With more processes or longer text, Byzantine messages are drawn without their content. */
const MAX_LABELLED = { n: 10, characters: 12 };

const NO_ROOM = 'message contents that do not fit on their arrows are not shown';

/**
 * The run restricted to the messages in `sent` and those that are withheld. Keeps all messages if
 * `sent` is undefined. Byzantine messages are labelled in rounds in which their sender deviates.
 */
export function sentRun(
  execution: Execution,
  rounds: number,
  sent: readonly SentMessage[] | undefined,
  isKept: (message: Message) => boolean = () => true,
): Run {
  const run = unfoldOnly(execution, rounds, isKept);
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
  const deviating = deviatingIn(kept);
  const hasRoom = run.events.length <= MAX_LABELLED.n;
  const messages = kept.map((it) => {
    const label = hasRoom && deviating.has(it) && texts.get(keyOf(it));
    return label && label.length <= MAX_LABELLED.characters ? { ...it, label } : it;
  });
  return { ...run, messages, events: run.events.map((log) => log.flatMap(renumbered)) };
}

/** Adds a note if a `sentRun` lacks the label of a Byzantine message, or of one of `others`. */
export function withLabelNote(
  picture: Picture,
  run: Run,
  others: readonly Message[] = [],
): Picture {
  const lacksLabel = [...deviatingIn(run.messages), ...others].some(
    (it) => it.label === undefined && it.tampered !== 'withheld',
  );
  return lacksLabel ? { ...picture, notes: [...picture.notes, NO_ROOM] } : picture;
}

/** The messages whose sender forges or withholds some message in the same round. */
function deviatingIn(messages: readonly Message[]): ReadonlySet<Message> {
  const keyOf = ({ from, round }: Message): string => `${from} ${round}`;
  const keys = new Set(messages.filter((it) => it.tampered).map(keyOf));
  return new Set(messages.filter((it) => keys.has(keyOf(it))));
}
