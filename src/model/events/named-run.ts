import type { Position } from '../../support/input/diagnostic.js';
import { visible } from '../../support/text/escape.js';
import type { Event, EventPosition, Message, Run } from './run.js';

/** A run and its process names. Messages are named by their labels; see `nameOf`. */
export interface NamedRun {
  readonly run: Run;
  /** One name per process, p0 first. */
  readonly names: readonly string[];
  /** If the file numbers its processes: 0 for p0, p1 …, and 1 for p1 … pn. */
  readonly first?: number;
  /** An event's position in the file. Omitted if the format does not list events. */
  readonly placeOf?: (event: EventPosition) => Position;
  /**
   * For a log: a value that identifies the logged event from which this one comes. One logged event
   * can receive and send several messages, which have no names in the log. It is undefined for an
   * event that the log does not contain.
   */
  readonly loggedAs?: (event: EventPosition) => unknown;
  /** For a log: the process's own entry in the event's clock. */
  readonly timeOf?: (event: EventPosition) => number;
  /** For a log: whether there may be messages that its clocks do not show. */
  readonly hasUnknownMessages?: boolean;
  /** For a log: the events that seem to receive such a message. */
  readonly unknownReceipts?: readonly EventPosition[];
  /** The processes with an event that may be a checkpoint, but was not taken for one. */
  readonly withUnsavedCheckpoints?: ReadonlySet<number>;
}

/**
 * Escapes names, labels and values for display. They are untrusted, and may contain terminal
 * control codes or line breaks.
 */
export function withVisibleNames({ run, names, ...rest }: NamedRun): NamedRun {
  const events = run.events.map((events) => events.map(visibleEvent));
  const messages = run.messages.map(visibleMessage);
  return { ...rest, run: { ...run, events, messages }, names: names.map(visible) };
}

function visibleMessage(message: Message): Message {
  const { label } = message;
  return label === undefined ? message : { ...message, label: visible(label) };
}

function visibleEvent(event: Event): Event {
  if ('value' in event) return { ...event, value: visible(event.value) };
  return 'label' in event && event.label !== undefined
    ? { ...event, label: visible(event.label) }
    : event;
}

/** The name of a message: its label, or m1, m2 … by its number in the run. */
export function nameOf(run: Run, message: number): string {
  return run.messages[message]?.label ?? `m${message + 1}`;
}

/** The labels of a process's checkpoints, in order. Checkpoint 1 is at index 0. */
export function checkpointLabels(run: Run, process: number): readonly (string | undefined)[] {
  return run.events[process]!.flatMap((it) => (it.kind === 'checkpoint' ? [it.label] : []));
}
