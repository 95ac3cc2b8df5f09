import type { Names } from '../../../support/text/names.js';
import type { WrittenEvent } from '../trace/event.js';
import type { RecordedTrace } from '../trace/recorded-trace.js';
import { shortName } from '../trace/trace-of.js';
import type { Learned, SlotHistory, SlotState, SlotStep } from './figures/slot-history.js';
import { raftSlots } from './raft-slots.js';
import { PAXOS_WORDS } from './slot-grid.js';
import { loggedName, traceEventText } from './text.js';

/** How the servers' logs change in a Raft log or Paxos trace. */
export function traceSlots(trace: RecordedTrace, names: Names): SlotHistory {
  return trace.raft ? raftSlots(trace.raft, trace.verdict, names) : loggedSlots(trace, names);
}

/** The slots after each event of a Paxos trace, including the event that violates a rule. */
function loggedSlots({ run, steps, wrong }: RecordedTrace, names: Names): SlotHistory {
  const { names: servers } = run;
  const logs = new LoggedServers(servers.length);
  const events = [...steps.map(({ event }) => event), ...(wrong ? [wrong] : [])];
  const later = events.map((event): SlotStep => {
    const words = traceEventText(event, names);
    const server = 'server' in event ? servers.indexOf(event.server) : -1;
    if (server < 0) return { words };
    const broken =
      event === wrong ? [{ server, slot: 'slot' in event ? event.slot : undefined }] : undefined;
    return { words, broken, ...logs.applyEvent(server, event) };
  });
  return {
    title: 'Paxos trace',
    names: servers.map((it) => loggedName(it, names)),
    words: PAXOS_WORDS,
    steps: [{ words: 'Before', learned: [] }, ...later],
  };
}

class LoggedServers {
  /** By slot: the names of all chosen commands, and what each server knows about them. */
  readonly #chosen = new Map<number, string>();
  readonly #known: readonly Map<number, SlotState['kind']>[];
  #statuses: readonly string[];

  constructor(servers: number) {
    this.#known = Array.from({ length: servers }, () => new Map());
    this.#statuses = this.#known.map(() => '');
  }

  applyEvent(server: number, event: WrittenEvent): Pick<SlotStep, 'learned' | 'standings'> {
    const learned = this.#learned(server, event);
    const status = statusAfter(event);
    if (status === undefined) return { learned };
    this.#statuses = this.#statuses.with(server, status);
    return { learned, standings: this.#statuses };
  }

  #learned(server: number, event: WrittenEvent): readonly Learned[] {
    const known = this.#known[server]!;
    const isExecuted = (slot: number) => known.get(slot) === 'executed';
    const knows = (slot: number, kind: 'chosen' | 'executed'): Learned => {
      known.set(slot, kind);
      return { server, slot, state: { kind, value: this.#chosen.get(slot)! } };
    };
    const found: Learned[] = [];
    if (event.event === 'accept' && !known.has(event.slot)) {
      found.push({ server, slot: event.slot, state: acceptedState(event) });
    } else if (event.event === 'chosen' || event.event === 'execute') {
      this.#chosen.set(event.slot, shortName(event.value));
      const isDone = event.event === 'execute' || isExecuted(event.slot);
      found.push(knows(event.slot, isDone ? 'executed' : 'chosen'));
    } else if (event.event === 'install')
      for (let slot = event.slot; this.#chosen.has(slot) && !isExecuted(slot); slot--)
        found.push(knows(slot, 'executed'));
    else if (event.event === 'recover' && event.executed !== undefined)
      for (let slot = event.executed + 1; isExecuted(slot); slot++)
        found.push(knows(slot, 'chosen'));
    return found;
  }
}

/** Only the event that violates a rule can still lack its value. */
function acceptedState({ value, ballot }: Extract<WrittenEvent, { event: 'accept' }>): SlotState {
  const name = value === undefined ? '?' : shortName(value);
  return { kind: 'accepted', value: name, ballot: String(ballot) };
}

function statusAfter(event: WrittenEvent): string | undefined {
  if (event.event === 'promise') return `promised ${event.ballot}`;
  if (event.event === 'crash') return 'down';
  return event.event === 'recover' ? 'recovered' : undefined;
}
