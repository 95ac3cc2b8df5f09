import type { Names } from '../../../support/text/names.js';
import { type RaftEvent, showValue, type TraceValue } from '../trace/event.js';
import type { RaftHistory, RaftMoment, RaftServerState } from '../trace/raft/history.js';
import type { RaftState } from '../trace/raft/state.js';
import { showVoters, voterSets } from '../trace/raft/voters.js';
import type { RecordedTrace } from '../trace/recorded-trace.js';
import type { Learned, SlotHistory, SlotState, SlotStep } from './figures/slot-history.js';
import { loggedName } from './text.js';

/*
 * Shows Raft logs in the same tables as Paxos logs (`slot-grid.ts`), so a slot is a log index and a
 * ballot is a term. A moment is an event together with its server's state afterwards.
 */

const WORDS = {
  slot: 'index',
  ballot: 'term',
  accepted: 'stored',
  chosen: 'known to be committed',
  executed: 'executed',
};

/** The number of indexes shown, and how many of them follow the violation. */
const [SHOWN_INDEXES, SHOWN_AFTER_VIOLATION] = [24, 3];

/** The servers' logs after each recent event, followed by any event that violates a rule. */
export function raftSlots(
  history: RaftHistory,
  verdict: RecordedTrace['verdict'],
  names: Names,
): SlotHistory {
  // The history keeps only recent moments. `before` has the servers' states before those.
  const { moments, before, violation: wrong } = history;
  const state = history.state!;
  const violationIndex = wrong && 'index' in wrong.event ? wrong.event.index : undefined;
  const ends = [...before.values(), ...moments.map(({ after }) => after)].map(({ log, executed }) =>
    Math.max(log.index, executed),
  );
  const last = Math.min(
    Math.max(0, ...ends),
    (violationIndex ?? Number.POSITIVE_INFINITY) + SHOWN_AFTER_VIOLATION,
  );
  const indexes = moments.flatMap(({ event }) => ('index' in event ? event.index : []));
  const first = state.isExcerpt ? Math.max(1, Math.min(last, ...indexes)) : state.root.index + 1;
  const grid = new RaftGrid(state, Math.max(first, last - SHOWN_INDEXES + 1), last);
  const start = [...before].flatMap(([name, status]) => grid.update(name, status));
  const words = before.size > 0 ? `Before line ${moments[0]!.line}` : 'Before';
  const steps: SlotStep[] = [{ words, learned: start, ...grid.statuses() }];
  for (const { event, line, after } of moments) {
    const eventLine =
      `Line ${line}: ${loggedName(event.server, names)} ` + `${eventText(event, state, names)}`;
    steps.push({
      words: eventLine,
      learned: grid.update(event.server, after),
      ...grid.statuses(),
    });
  }
  const logged = [...state.servers.keys()];
  const shown = logged.map((it) => loggedName(it, names));
  if (verdict.kind === 'rejected') {
    const { at, message } = verdict.diagnostic;
    const remark = shown.every((it, i) => it === logged[i]) ? '' : ", with the log's names";
    steps.push({
      words: `Line ${at?.line}${remark}: ${message}`,
      ...(wrong && marks(state, wrong)),
    });
  }
  const legend = state.hasPersists ? { ...WORDS, accepted: 'appended' } : WORDS;
  return { title: 'Raft log', names: shown, words: legend, steps };
}

/** Tracks the displayed cells, so that each step records only those that change. */
class RaftGrid {
  readonly #cells = new Map<string, string>();
  readonly #statuses: string[];
  #hasStatusChanged = true;

  constructor(
    readonly state: RaftState,
    readonly first: number,
    readonly last: number,
  ) {
    this.#statuses = Array.from(state.servers, () => '');
  }

  /** Records a server's new state, and returns its changed cells. Call it before `statuses`. */
  update(name: string, status: RaftServerState): readonly Learned[] {
    const server = this.state.servers.get(name)!.id;
    const words = statusText(status, !this.state.isExcerpt && this.#isHidden(status.log.index));
    this.#hasStatusChanged ||= words !== this.#statuses[server];
    this.#statuses[server] = words;
    const learned: Learned[] = [];
    for (let slot = this.first; slot <= this.last; slot++) {
      const state = cellOf(this.state, status, slot);
      const key = `${server} ${slot}`;
      const shown = state.kind === 'unknown' ? '' : JSON.stringify(state);
      if (shown !== (this.#cells.get(key) ?? '')) learned.push({ server, slot, state });
      this.#cells.set(key, shown);
    }
    return learned;
  }

  #isHidden(index: number): boolean {
    return index > this.state.root.index && (index < this.first || index > this.last);
  }

  /** The servers' statuses, if they have changed since the last call. */
  statuses(): Pick<SlotStep, 'standings'> {
    const changed = this.#hasStatusChanged ? { standings: [...this.#statuses] } : {};
    this.#hasStatusChanged = false;
    return changed;
  }
}

function cellOf(
  state: RaftState,
  { log, committed, executed }: RaftServerState,
  index: number,
): SlotState {
  const entry = log.loggedAt(index);
  // Without its "append" event, an entry is only known from its execution.
  if ((!state.hasEntries || (state.isExcerpt && !entry)) && index <= executed)
    return { kind: 'executed', value: cellText(state.valueAt(log, index)) };
  if (entry === undefined) return { kind: 'unknown' };
  const kind = index > committed ? 'accepted' : index > executed ? 'chosen' : 'executed';
  return { kind, value: cellText(entry), ballot: String(entry.term.name) };
}

function cellText({ value, voters }: { value?: TraceValue | undefined; voters?: unknown }): string {
  if (voters) return 'voters';
  if (value === null) return 'no-op';
  return typeof value === 'object' ? value.command : (value ?? '?');
}

function statusText(
  { isDown, isLeader, term, log, durable }: RaftServerState,
  isEndHidden: boolean,
): string {
  const role = isDown ? 'down' : term.name !== 0 && `${isLeader ? 'leads ' : ''}term ${term.name}`;
  const unwritten = durable < log.index && `durable through ${durable}`;
  return [role, isEndHidden && `ends at ${log.index}`, unwritten].filter(Boolean).join(', ');
}

/** Marks the cell or server at fault. A rejected entry is shown if its cell is empty. */
function marks(state: RaftState, { event, after }: RaftMoment): Partial<SlotStep> {
  const server = state.servers.get(event.server)!.id;
  const slot = 'index' in event && event.index > state.root.index ? event.index : undefined;
  const broken = [{ server, slot }];
  if (event.event !== 'append' || event.index <= after.log.index) return { broken };
  const cell = { kind: 'accepted', value: cellText(event), ballot: String(event.term) } as const;
  return { broken, learned: [{ server, slot: event.index, state: cell }] };
}

function eventText(event: RaftEvent, { hasPersists }: RaftState, names: Names): string {
  const value = 'value' in event ? `, ${showValue(event.value)}` : '';
  const verb = hasPersists ? 'appends' : 'stores';
  switch (event.event) {
    case 'vote':
      return `votes for ${loggedName(event.candidate, names)} in term ${event.term}`;
    case 'lead':
      return `leads term ${event.term}`;
    case 'append':
      return `${verb} entry ${event.index} of term ${event.term}${value}`;
    case 'persist':
      return `persists its log through entry ${event.index}`;
    case 'remove':
      return `truncates its log from index ${event.index}`;
    case 'commit':
      return `commits through entry ${event.index}`;
    case 'execute':
      return `executes entry ${event.index}${value}`;
    case 'crash':
      return 'crashes';
    case 'recover':
      return 'starts';
    case 'snapshot':
      return `takes a snapshot through entry ${event.index}`;
    case 'install':
      return `installs a snapshot through entry ${event.index}`;
    case 'restore':
      return `loads a snapshot through entry ${event.index} into its state machine`;
    case 'reconfigure':
      return `changes its voters to ${showVoters(
        voterSets(event.voters).map((set) => [...set].map((it) => loggedName(it, names))),
      )}`;
  }
}
