import type { SlotHistory, SlotState, SlotStep } from './figures/slot-history.js';
import type { SlotCell, SlotTable, SlotTables, SlotWords } from './figures/slot-tables.js';

/*
 * Builds slot tables, which show a replicated log at one moment, with a row for each server and a
 * column for each slot.
 */

export const PAXOS_WORDS: SlotWords = {
  slot: 'slot',
  ballot: 'ballot',
  accepted: 'accepted',
  // A quorum's votes choose a value before any server knows it.
  chosen: 'known to be chosen',
  executed: 'executed',
};

/** Maximum number of tables in one figure. */
export const MAX_TABLES = 200;

/** The first step, and those after which the table looks different. */
export function changingSteps({ steps }: SlotHistory): readonly number[] {
  let before: string | undefined;
  return steps.flatMap(({ learned, standings, asked, broken }, i) => {
    const now = standings?.join('\n') ?? before;
    const isChange = i === 0 || now !== before || asked || learned?.length || broken?.length;
    before = now;
    return isChange ? [i] : [];
  });
}

/**
 * The tables after the steps in `shown`, which must be sorted. Each table marks its step's changes.
 * All tables share the columns for the whole history, at most `maxColumns` of which are single
 * slots.
 */
export function slotTables(
  history: SlotHistory,
  shown: readonly number[],
  maxColumns = 24,
): SlotTables {
  const { title, names, words, steps } = history;
  const columns = columnsOf(history, maxColumns);
  const logs = new Logs(names.length);
  const tables = steps.slice(0, shown.at(-1)! + 1).flatMap((step, i) => {
    logs.applyStep(step);
    return shown.includes(i) ? [logs.table(i > 0 ? step : { ...step, learned: [] }, columns)] : [];
  });
  const headers = columns.map(({ from, to }) =>
    to === from ? `${from}` : to === Number.POSITIVE_INFINITY ? `${from}…` : `${from}–${to}`,
  );
  return { kind: 'slot-tables', title, words, servers: names, columns: headers, tables };
}

/** A column for one slot, or one that summarises a range of slots. */
interface SlotColumn {
  readonly from: number;
  readonly to: number;
  readonly isSummary: boolean;
}

/**
 * The last slots and any that violate a rule each get their own column. The rest share summary
 * columns, as do the slots that all servers have already executed at the start.
 */
function columnsOf({ names, steps }: SlotHistory, maxColumns: number): readonly SlotColumn[] {
  const broken = steps.flatMap((it) => it.broken ?? []).flatMap(({ slot }) => slot ?? []);
  const used = [...broken, ...steps.flatMap((it) => it.learned ?? []).map(({ slot }) => slot)];
  const firstSlot = used.reduce((a, b) => Math.min(a, b), used[0] ?? 1);
  const lastSlot = used.reduce((a, b) => Math.max(a, b), 0);
  const start = new Logs(names.length);
  start.applyStep(steps[0]!);
  const firstRecent = Math.max(start.firstUnexecuted(firstSlot), lastSlot - maxColumns + 1);
  const recent = Array.from({ length: lastSlot - firstRecent + 1 }, (_, i) => firstRecent + i);
  const columns: SlotColumn[] = [];
  const summarizeThrough = (to: number): void => {
    const from = (columns.at(-1)?.to ?? firstSlot - 1) + 1;
    if (from <= to) columns.push({ from, to, isSummary: true });
  };
  for (const slot of [...new Set([...broken.slice(-maxColumns), ...recent])].sort(
    (a, b) => a - b,
  )) {
    summarizeThrough(slot - 1);
    columns.push({ from: slot, to: slot, isSummary: false });
  }
  summarizeThrough(lastSlot);
  // Phase 1 also covers all future slots, which get a last, open-ended column.
  if (steps.some((it) => it.asked)) summarizeThrough(Number.POSITIVE_INFINITY);
  return columns;
}

/** What the servers know, step by step. */
class Logs {
  readonly #known: readonly Map<number, SlotState>[];
  /** Ballots get their colours in the order in which they appear. */
  readonly #ballotColours = new Map<string, number>();
  #statuses: readonly string[] = [];

  constructor(servers: number) {
    this.#known = Array.from({ length: servers }, () => new Map());
  }

  applyStep({ learned = [], standings = this.#statuses }: SlotStep): void {
    this.#statuses = standings;
    for (const { server, slot, state } of learned) {
      if (state.kind === 'unknown') this.#known[server]?.delete(slot);
      else this.#known[server]?.set(slot, state);
      const ballot = 'ballot' in state ? state.ballot : undefined;
      if (ballot && !this.#ballotColours.has(ballot))
        this.#ballotColours.set(ballot, this.#ballotColours.size);
    }
  }

  /** The first slot that some server has not executed. */
  firstUnexecuted(firstSlot: number): number {
    let slot = firstSlot;
    while (this.#known.every((log) => log.get(slot)?.kind === 'executed')) slot++;
    return slot;
  }

  table(step: SlotStep, columns: readonly SlotColumn[]): SlotTable {
    const { words, learned = [], broken = [], asked } = step;
    const rows = this.#known.map((log, server) => {
      const has = (cells: typeof broken, slot?: number): boolean =>
        cells.some((it) => it.server === server && it.slot === slot);
      const cells = columns.map(({ from, to, isSummary }): SlotCell => {
        if (isSummary) return summaryOf(log, from, to);
        const mark = has(broken, from) ? 'broken' : has(learned, from) ? 'new' : undefined;
        return { ...this.#cell(log.get(from)), mark };
      });
      return { standing: this.#statuses[server] ?? '', isBroken: has(broken), cells };
    });
    const isAsked = ({ from, to }: SlotColumn) =>
      asked && (to >= asked.onward || asked.listed.some((it) => it >= from && it <= to));
    return { caption: words, rows, asked: columns.flatMap((it, i) => (isAsked(it) ? [i] : [])) };
  }

  #cell(state: SlotState = { kind: 'unknown' }): SlotCell {
    if (state.kind === 'unknown') return state;
    return {
      ...state,
      value: elideMiddle(state.value),
      tint: this.#ballotColours.get(state.ballot ?? ''),
    };
  }
}

/** A range is `executed` if all its slots are, `unknown` if all are, and otherwise `omitted`. */
function summaryOf(log: ReadonlyMap<number, SlotState>, from: number, to: number): SlotCell {
  let [known, executed] = [0, 0];
  for (const [slot, { kind }] of log) {
    if (slot < from || slot > to) continue;
    known++;
    if (kind === 'executed') executed++;
  }
  return { kind: executed > to - from ? 'executed' : known > 0 ? 'omitted' : 'unknown' };
}

/** Shortens a long command by eliding its middle, because commands tend to differ at their ends. */
function elideMiddle(value: string): string {
  const characters = [...value];
  return characters.length <= 14
    ? value
    : [...characters.slice(0, 6), '…', ...characters.slice(-7)].join('');
}
