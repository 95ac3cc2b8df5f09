import type { Event, Message } from '../../../../model/events/run.js';
import { addToGroup } from '../../../../support/collections/groups.js';
import { type Invalid, invalid } from '../../../../support/input/diagnostic.js';
import { recoveryCode } from '../../codes.js';
import { MAX_EVENTS, runTooLarge } from '../limits.js';
import { directSources, newSources, type Source } from './clock.js';
import { type Entry, entryOf, eventNumberOf, type Hosts, indexFrom } from './entries.js';
import { positionIn } from './layout.js';
import type { LogSize } from './log-size.js';

/*
 * Turns the entries of a vector-clock log into messages and events. A host is a process, and an
 * entry is one logged event. A `Source` identifies an event by its host and its number (`count`,
 * from 1). Messages are referred to by their index in `messages`.
 */

/** A log's messages, indexed by the events that send and receive them. */
export interface LogMessages {
  readonly kind: 'messages';
  readonly messages: readonly Message[];
  readonly sent: ReadonlyMap<Entry, readonly number[]>;
  readonly received: ReadonlyMap<Entry, readonly number[]>;
  /** Messages from hosts that have no events. Their sender is an extra process after all hosts. */
  readonly fromOutside: readonly number[];
}

/**
 * Infers a message wherever a clock gains an event of another host that no other event accounts
 * for. In an incomplete log, messages from hosts without any events are external.
 */
export function messagesOf(
  hosts: Hosts,
  logText: string,
  isIncomplete: boolean,
): LogMessages | Invalid {
  const processes = new Map([...hosts.keys()].map((host, p) => [host, p]));
  const [sent, received] = [new Map<Entry, number[]>(), new Map<Entry, number[]>()];
  const messages: Message[] = [];
  const fromOutside: number[] = [];
  for (const { entry, learnt } of newKnowledge(hosts)) {
    const missing = learnt.find((source) => entryOf(hosts, source) === undefined);
    if (missing && !isIncomplete)
      return invalid(
        recoveryCode('log.unknown-event'),
        positionIn(logText, entry.start),
        `${entry.host} has seen event ${missing.count} of ${missing.host}, which is not in the log`,
        'check whether the log is truncated or a host is missing',
      );
    for (const source of directSources(learnt, (it) => entryOf(hosts, it)?.clock)) {
      const from = processes.get(source.host) ?? hosts.size;
      const message = messages.push({ from, to: processes.get(entry.host)!, lost: false }) - 1;
      const sender = entryOf(hosts, source);
      if (sender) addToGroup(sent, sender, message);
      else fromOutside.push(message);
      addToGroup(received, entry, message);
    }
    if (2 * messages.length > MAX_EVENTS)
      return runTooLarge(positionIn(logText, entry.start), MAX_EVENTS, 'events');
  }
  return { kind: 'messages', messages, sent, received, fromOutside };
}

/** What each event learns about other hosts. */
function* newKnowledge(hosts: Hosts) {
  for (const entries of hosts.values())
    for (const [i, entry] of entries.entries())
      yield { entry, learnt: newSources(entry.host, entry.clock, entries[i - 1]?.clock) };
}

/**
 * Inserts the missing events that other hosts know of, which must have sent a message. Each keeps
 * its position among its host's events, so that a rollback undoes it with them. Hosts without any
 * events stay unknown. For an incomplete log, call this before `messagesOf`.
 */
export function withMissingEvents(hosts: Hosts, size: LogSize): Hosts | Invalid {
  const missing = new Map<string, Map<number, Entry>>();
  for (const { entry, learnt } of newKnowledge(hosts))
    for (const source of learnt) {
      if (entryOf(hosts, source) !== undefined) continue;
      const found = missing.get(source.host) ?? new Map<number, Entry>();
      const event = missingEvent(hosts, source, entry.start);
      const excess = found.has(source.count) ? undefined : size.add(event.clock, entry.start);
      if (excess) return excess;
      missing.set(source.host, found.set(source.count, event));
    }
  return new Map(
    [...hosts].map(([host, entries]) => [
      host,
      [...entries, ...(missing.get(host)?.values() ?? [])].sort(
        (a, b) => eventNumberOf(a) - eventNumberOf(b),
      ),
    ]),
  );
}

/** A missing event knows at least what the previous event knew. */
function missingEvent(hosts: Hosts, { host, count }: Source, start: number): Entry {
  const entries = hosts.get(host) ?? [];
  const before = entries[indexFrom(entries, count) - 1]?.clock ?? [];
  return { host, clock: new Map([...before, [host, count]]), text: '', start, isMissing: true };
}

/** The number of missing events for each host that appears in the log. */
export function missingOf(hosts: Hosts): ReadonlyMap<string, number> {
  const counts = [...hosts].map(
    ([host, entries]) =>
      [host, eventNumberOf(entries.at(-1)!) - entries.filter(eventNumberOf).length] as const,
  );
  return new Map(counts.filter(([, count]) => count > 0));
}

/** Which log events are checkpoints or crashes, and how they are ordered. */
export interface EventOptions {
  /**
   * Matches checkpoint events. By default only plain texts such as "checkpoint 2 saved" count, and
   * any other text that contains "checkpoint" is an error.
   */
  readonly checkpoint?: RegExp | undefined;
  /**
   * Matches crash events. By default there are none. A host that logs further events is assumed to
   * have recovered.
   */
  readonly crash?: RegExp | undefined;
  /**
   * Whether an event that both sends and checkpoints sends first, so that the checkpoint includes
   * the send. By default the checkpoint comes first.
   */
  readonly isSendFirst?: boolean | undefined;
}

/** Classifies an event's text according to these options. */
export interface EventKinds {
  readonly isCheckpoint: (text: string) => boolean;
  readonly isCrash: ((text: string) => boolean) | undefined;
  readonly isSendFirst: boolean;
}

/** An event in the run, and the log entry that it comes from. */
export interface DraftedEvent {
  readonly event: Event;
  readonly entry: Entry;
}

/**
 * Converts one host's log entries to run events. Each entry receives, checkpoints, sends and
 * crashes, in that order. An entry that crashes takes no checkpoint, because the crash may have
 * interrupted it.
 */
export function eventsOfRun(
  entries: readonly Entry[],
  { received, sent }: LogMessages,
  { isCheckpoint, isCrash, isSendFirst }: EventKinds,
): readonly DraftedEvent[] {
  const last = entries.at(-1);
  const localEventOf = (entry: Entry): Event | undefined => {
    if (entry === last && isCrash?.(entry.text)) return { kind: 'crash' };
    if (isCheckpoint(entry.text)) return { kind: 'checkpoint' };
    const isInitial = eventNumberOf(entry) === 0;
    return isInitial || received.has(entry) || sent.has(entry) ? undefined : { kind: 'compute' };
  };
  const drafts = entries.flatMap((entry) => {
    const receipts = (received.get(entry) ?? []).map(
      (message): Event => ({ kind: 'receive', message }),
    );
    const sends = (sent.get(entry) ?? []).map((message): Event => ({ kind: 'send', message }));
    const localEvent = localEventOf(entry);
    const localEvents = localEvent ? [localEvent] : [];
    const isLocalAfterSends = isSendFirst || localEvent?.kind === 'crash';
    const events = [
      ...receipts,
      ...(isLocalAfterSends ? [...sends, ...localEvents] : [...localEvents, ...sends]),
    ];
    return events.map((event) => ({ event, entry }));
  });
  return withMissingWork(drafts);
}

/**
 * A checkpoint that follows missing events is not an initial checkpoint, even if no work was logged
 * before it. One computation step then represents the missing events.
 */
function withMissingWork(drafts: readonly DraftedEvent[]): readonly DraftedEvent[] {
  let previousNumber = 0;
  for (const [i, { event, entry }] of drafts.entries()) {
    if (event.kind !== 'checkpoint') break;
    if (eventNumberOf(entry) > previousNumber + 1)
      return drafts.toSpliced(i, 0, { event: { kind: 'compute' }, entry });
    previousNumber = eventNumberOf(entry);
  }
  return drafts;
}
