import type { OmissionKind } from '../../kernel/model/model.js';
import { causalPast, type Prefix } from '../../model/events/causal.js';
import { crashRounds, type Fate, fates } from '../../model/events/fates.js';
import type { Event, Message, Run } from '../../model/events/run.js';
import { OMISSION_SIGNS } from '../../model/failures/omissions.js';
import { FORGERY_SIGN } from '../../model/notation/forgery-notation.js';
import type { ForcedDecision } from '../../similarity/chain/forced-decision.js';
import { itemAt } from '../../support/collections/item-at.js';
import type { Changes } from './changes.js';
import { type Column, type Grid, grid, type Spot } from './grid.js';

/**
 * `lit` is what the highlighted process has seen, or what a rollback keeps, and `muted` is the
 * rest. `plain` is used when nothing is highlighted. `changed` marks a difference.
 */
export type Emphasis = 'plain' | 'lit' | 'muted' | 'changed';

/** The line of a process. */
export interface Row {
  readonly process: number;
  /** Overrides the process name, since several processes can share a line. */
  readonly name?: string | undefined;
  readonly value: string | undefined;
  readonly changed: boolean;
  readonly emphasis: Emphasis;
  /** How far the line is highlighted: up to this spot, or to its end. */
  readonly lit: Spot | 'end' | undefined;
  /** Where the process crashes, which can be before this panel. */
  readonly crash: Spot | 'before' | undefined;
  /** Set if no message of the crash's round reaches a running process, whether drawn or not. */
  readonly crashesAtStart?: boolean | undefined;
  readonly omits?: ShownOmissions | undefined;
  readonly isByzantine?: boolean | undefined;
  /** The point from which the process can distinguish this execution from the other one. */
  readonly notices?: Spot | 'before' | undefined;
  /** Whether a process that is correct in both executions has the same final view. */
  readonly sign?: '=' | '≠' | undefined;
  /** Whether a failure in either of the two executions keeps the process from being a witness. */
  readonly isFaulty?: boolean | undefined;
  /** In a strip: whether the process is the witness of the link to the left, and to the right. */
  readonly isWitness?: readonly [left: boolean, right: boolean] | undefined;
  /** Whether to draw an ellipsis below the line. */
  readonly dots?: boolean | undefined;
}

/** What a process omits. `changed` is set if it omits something else in the other execution. */
export interface ShownOmissions {
  readonly kinds: readonly OmissionKind[];
  readonly changed: boolean;
  /** Whether the process's omissions hide a change from the other processes. */
  readonly hides?: boolean | undefined;
}

/** The process name, followed by the symbols for its omissions or for being Byzantine. */
export function rowName({ process, name = `p${process}`, omits, isByzantine }: Row): string {
  if (isByzantine) return name + FORGERY_SIGN;
  return name + (omits?.kinds ?? []).map((kind) => OMISSION_SIGNS[kind]).join('');
}

/** A message. */
export interface Arrow {
  /** The message's index in the run. */
  readonly message: number;
  readonly from: Spot;
  readonly to: Spot;
  readonly fate: Fate;
  /** Whether the sender or the receiver omits the message. Undefined if a crash loses it. */
  readonly omitted?: OmissionKind | undefined;
  readonly tampered?: Message['tampered'] | undefined;
  /** Whether this is a protocol's control message, as opposed to an application message. */
  readonly control: boolean;
  readonly emphasis: Emphasis;
  readonly changed: boolean;
  /** Whether the receiver first learns of a change through this message. */
  readonly tells?: boolean | undefined;
  readonly label: string | undefined;
  /** The end that is in another panel. */
  readonly cut: 'from' | 'to' | undefined;
  /** The letter that identifies the message's parts across panels. */
  readonly letter?: string | undefined;
  /** If a lost message must keep its course: the share of it, from 0 to 1, after which it stops. */
  readonly reach?: number | undefined;
  /** Space is reserved for the message, but it is not drawn yet. */
  readonly hidden?: boolean | undefined;
}

/** An event on a process's line. A `compute` with a text is a step that sends that message. */
export interface Mark {
  readonly kind: 'compute' | 'decide' | 'crash' | 'checkpoint';
  readonly at: Spot;
  readonly text: string | undefined;
  readonly emphasis: Emphasis;
  readonly changed: boolean;
  /** Whether this crash hides a change from the other processes. */
  readonly hides?: boolean | undefined;
  /** Whether this decision violates a property. */
  readonly isWrong?: boolean | undefined;
  readonly hidden?: boolean | undefined;
}

/** What the marks in a counterexample's diagram mean, in the words of its legend. */
export interface ViolationLegend {
  /** For the messages that led to the violation, which are `changed`, or `lit` after a forgery. */
  readonly path: string;
  /** For the wrong decisions. */
  readonly decisions: string;
}

/** A position on a process's line: after a spot, or before or after all spots. */
export type LinePlace = Spot | 'before' | 'after';

/** One step of a rollback, numbered from 1, which leads back along a row. */
export interface RollbackArrow {
  readonly step: number;
  readonly row: number;
  readonly from: LinePlace;
  readonly to: LinePlace;
}

/** A space-time diagram on an abstract grid. Renderers choose the coordinates. */
export interface Diagram {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  readonly arrows: readonly Arrow[];
  readonly marks: readonly Mark[];
  readonly labels: boolean;
  /**
   * Set for the cell of a table. A cell has narrow rounds and faint process lines, and leaves the
   * bands to the table.
   * @internal
   */
  readonly isCell?: boolean | undefined;
  /**
   * The names of the values from 0, if their discs show only the initials.
   * @internal
   */
  readonly shortenedValues?: readonly string[] | undefined;
  /**
   * Set if only the messages of a few senders are drawn.
   * @internal
   */
  readonly isSparse?: boolean | undefined;
  /**
   * Set if the arrows in each round are one process's messages, so that they never cross.
   * @internal
   */
  readonly hasOneSender?: boolean | undefined;
  /**
   * Set in a figure for any n, where two lines with dots between them are a range of processes.
   * @internal
   */
  readonly hasRanges?: boolean | undefined;
  /** The word before the number of a round; default `round`. */
  readonly roundWord?: string | undefined;
  /**
   * Whether the columns show the order of all events and losses. Messages are then named by marks
   * at their senders, because they may be in transit for many columns.
   */
  readonly isTimed?: boolean | undefined;
  /** Whether to say that each panel after the first continues the same run. */
  readonly marksContinuation?: boolean | undefined;
  /** Where the recovery line crosses each row. */
  readonly cut: readonly LinePlace[] | undefined;
  /** The steps that lead to the recovery line. The `changed` messages are then orphans. */
  readonly rollbacks?: readonly RollbackArrow[] | undefined;
  /** The decision that a chain forces in this execution, which is drawn below the diagram. */
  readonly decision?: ForcedDecision<string> | undefined;
  /** Present in a counterexample. All messages that are not marked are then faded. */
  readonly violation?: ViolationLegend | undefined;
  /** Whether messages are signed, so that a Byzantine process can deviate but cannot forge. */
  readonly isSigned?: boolean | undefined;
  /** What the diagram leaves out. */
  readonly notes: readonly string[];
}

/**
 * Whether a crash is drawn at the start of its round, given the fates of all the messages that the
 * process sends in that round. It is if none of them reaches a running process, so a cross without
 * arrows needs no explanation. Any other crash is drawn after its arrows have left.
 */
export function isCrashAtStart(fates: readonly Fate[]): boolean {
  return !fates.includes('received');
}

/** Whether a crash is drawn at the start of this spot's round, on this spot's line. */
export function hasCrashAtStart({ rows }: Diagram, { row, column }: Omit<Spot, 'side'>): boolean {
  const { crash, crashesAtStart = false } = rows[row] ?? {};
  return crashesAtStart && typeof crash === 'object' && crash.column === column;
}

/**
 * The text in the disc of an input or a decision, and the digit that selects its fill.
 * @internal
 */
export function discOf({ shortenedValues = [] }: Diagram, value: string): DiscContent {
  const digit = shortenedValues.indexOf(value);
  return digit < 0 ? { label: value, digit: value } : { label: [...value][0]!, digit: `${digit}` };
}

export interface DiscContent {
  readonly label: string;
  readonly digit: string;
}

/** What to call a message that a Byzantine process sends instead of the algorithm's. */
export function forgedWords(diagram: Diagram | undefined): string {
  return diagram?.isSigned ? 'deviates from the algorithm' : 'forged';
}

/** How to draw a run. By default, everything that would be legible is drawn. */
export interface DiagramOptions {
  /** Whether to label processes, rounds and messages (default true). */
  readonly labels?: boolean | undefined;
  /** Whether to show inputs (default true). */
  readonly values?: boolean | undefined;
  /** The process whose causal past is highlighted, while the rest is muted. */
  readonly highlight?: number | undefined;
  /** The events that a rollback keeps. They are highlighted, and undone events are muted. */
  readonly kept?: Prefix | undefined;
  /** Messages that are not received; default `show`. */
  readonly lost?: 'show' | 'hide' | undefined;
  /** Draw only the lines, rounds and value boxes, to be filled in by hand. */
  readonly blank?: boolean | undefined;
  /** What to mark as changed. */
  readonly changes?: Changes | undefined;
  /** Draw only the messages of these processes. */
  readonly senders?: ReadonlySet<number> | undefined;
  /** Draw every round and every message, however many there are. */
  readonly isComplete?: boolean | undefined;
  /**
   * How many messages the run was built without, and how many of those would have been arrows.
   * @internal
   */
  readonly unbuilt?: { readonly messages: number; readonly arrows: number } | undefined;
}

/** If there are more messages than this, only the interesting ones are drawn. */
export const MAX_MESSAGES = 1500;
/** Longer text is truncated, and printed in full below the diagram. */
const MAX_TEXT_LENGTH = 16;
/** The same limit for a mark that wraps its text. */
const MAX_WRAPPED_LENGTH = 160;

/** The diagram of a run, synchronous or not. */
export function diagram(run: Run, options: DiagramOptions = {}): Diagram {
  const builder = new DiagramBuilder(run, options);
  const arrows = (options.blank ? [] : builder.arrows()).filter(
    (it) => options.senders?.has(run.messages[it.message]!.from) ?? true,
  );
  const drawn = builder.interesting(arrows);
  const rows = run.events.map((log, process) => builder.row(log, process));
  const marks = options.blank ? [] : builder.marks();
  const { columns, isTimed } = builder.grid;
  const notes = [
    ...gapNotes(columns),
    ...crowdNotes(arrows.length - drawn.length + (options.unbuilt?.arrows ?? 0), run),
    ...builder.fullTexts,
  ];
  const labels = options.labels ?? true;
  const cut = builder.cut();
  return { columns, rows, arrows: drawn, marks, labels, cut, notes, ...(isTimed && { isTimed }) };
}

/** Removes the labels, inputs and lost messages that the options hide. */
export function withoutHidden(
  diagram: Diagram,
  { labels = true, values, lost }: DiagramOptions,
): Diagram {
  return {
    ...diagram,
    labels,
    rows:
      values === false
        ? diagram.rows.map((row) => ({ ...row, value: undefined, changed: false }))
        : diagram.rows,
    arrows: diagram.arrows.filter(({ fate }) => lost !== 'hide' || fate === 'received'),
  };
}

/** Read `fullTexts` last, because `arrows`, `row` and `marks` add to it. */
class DiagramBuilder {
  readonly grid: Grid;
  /** The full text of each truncated label. */
  readonly fullTexts: string[] = [];
  /** How many of each process's first events are highlighted. Undefined without a highlight. */
  readonly #litCounts: Prefix | undefined;
  readonly #fates: readonly Fate[];
  /** The messages whose receive events are highlighted. */
  readonly #litMessages: ReadonlySet<number>;
  readonly #crashRounds: readonly number[];

  constructor(
    readonly run: Run,
    readonly options: DiagramOptions,
  ) {
    const { kept, highlight } = options;
    this.grid = grid(run, options.isComplete ? Number.POSITIVE_INFINITY : undefined);
    this.#litCounts = kept ?? (highlight === undefined ? undefined : causalPast(run, highlight));
    this.#fates = fates(run);
    this.#crashRounds = crashRounds(run);
    const lit = run.events.flatMap((log, p) => log.slice(0, this.#litCounts?.[p] ?? 0));
    this.#litMessages = new Set(lit.flatMap((it) => (it.kind === 'receive' ? it.message : [])));
  }

  row(log: readonly Event[], process: number): Row {
    const { blank, changes, highlight } = this.options;
    const value = this.#value(log);
    const emphasis = this.#emphasis(process === highlight);
    if (blank)
      return { process, value, changed: false, emphasis, lit: undefined, crash: undefined };
    const crashIndex = log.findIndex((event) => event.kind === 'crash');
    const crash = crashIndex < 0 ? undefined : this.grid.spotOf(process, crashIndex);
    const crashesAtStart = crash?.side === 'start' && this.#crashesAtStart(log, process);
    return {
      process,
      value,
      changed: changes?.values.has(process) ?? false,
      emphasis,
      lit: this.#litUntil(process, log.length),
      crash,
      ...(crashesAtStart && { crashesAtStart }),
      omits: this.#omissions(process),
      ...(this.run.byzantine?.includes(process) && { isByzantine: true }),
    };
  }

  #crashesAtStart(log: readonly Event[], process: number): boolean {
    const sent = log.flatMap((event) => (event.kind === 'send' ? event.message : []));
    const round = this.#crashRounds[process];
    const lastSent = sent.filter((message) => this.run.messages[message]?.round === round);
    return isCrashAtStart(lastSent.map((message) => itemAt(this.#fates, message)));
  }

  #value(log: readonly Event[]): string | undefined {
    const { blank, values } = this.options;
    const init = log.find((event) => event.kind === 'init');
    if (values === false || init === undefined) return undefined;
    return blank ? '' : this.#truncate(init.value);
  }

  #omissions(process: number): Row['omits'] {
    const { omitters = [] } = this.run;
    const kinds = omitters.filter((it) => it.process === process).map((it) => it.kind);
    const changed = this.options.changes?.faults.has(process) ?? false;
    // A process that no longer fails has no other symbol to mark.
    const isRestored = changed && !this.run.events[process]!.some((it) => it.kind === 'crash');
    return kinds.length > 0 || isRestored ? { kinds, changed } : undefined;
  }

  #litUntil(process: number, length: number): Row['lit'] {
    const count = this.#litCounts?.[process] ?? 0;
    if (count === 0) return undefined;
    return count === length ? 'end' : this.grid.spotOf(process, count - 1);
  }

  /** The recovery line after the kept events. Undefined if nothing but crashes is undone. */
  cut(): Diagram['cut'] {
    const { kept } = this.options;
    if (kept === undefined) return undefined;
    const { events } = this.run;
    const isUndone = events.some((log, p) => log.slice(kept[p]).some((it) => it.kind !== 'crash'));
    if (!isUndone) return undefined;
    return events.map((log, p) =>
      kept[p] === log.length ? 'after' : (this.grid.spotOf(p, kept[p]! - 1) ?? 'before'),
    );
  }

  arrows(): readonly Arrow[] {
    const received = this.#spots('receive');
    return [...this.#spots('send')].flatMap(([message, from]) => {
      const to = received.get(message) ?? this.grid.targetOf(message, from);
      return to === undefined ? [] : this.#arrow(message, from, to);
    });
  }

  /** Where each message is sent, or received, if that is drawn. */
  #spots(kind: 'send' | 'receive'): ReadonlyMap<number, Spot> {
    const spots = new Map<number, Spot>();
    for (const [process, log] of this.run.events.entries())
      for (const [index, event] of log.entries()) {
        if (event.kind !== kind) continue;
        const spot = this.grid.spotOf(process, index);
        if (spot !== undefined) spots.set(event.message, spot);
      }
    return spots;
  }

  #arrow(message: number, from: Spot, to: Spot): readonly Arrow[] {
    const { omitted, tampered, label, control = false } = this.run.messages[message]!;
    const { changes, labels } = this.options;
    const fate = this.#fates[message]!;
    if (fate !== 'received' && this.options.lost === 'hide') return [];
    const emphasis = this.#emphasis(this.#litMessages.has(message));
    const changed = changes?.messages.has(message) ?? false;
    const isLabelled = labels !== false && label !== undefined && !this.grid.isTimed;
    const text = isLabelled ? this.#truncate(label) : undefined;
    const look = { omitted, control, emphasis, changed, label: text, cut: undefined };
    return [{ message, from, to, fate, ...look, ...(tampered && { tampered }) }];
  }

  /**
   * If there are too many messages, keeps only those that are lost, forged, changed, or sent in the
   * round in which their sender crashes.
   */
  interesting(arrows: readonly Arrow[]): readonly Arrow[] {
    if (arrows.length <= MAX_MESSAGES || this.options.isComplete) return arrows;
    return arrows.filter(({ message, fate, changed, tampered }) => {
      const { from, round } = this.run.messages[message]!;
      return fate === 'lost' || tampered || changed || this.#crashRounds[from] === round;
    });
  }

  marks(): readonly Mark[] {
    return this.run.events.flatMap((log, process) =>
      log.flatMap((event, index) => this.#mark(event, process, index)),
    );
  }

  /**
   * An event's mark, if any. Inputs and receives have none. A send has one only in a timed diagram,
   * where a `compute` mark shows the message's label.
   */
  #mark(event: Event, process: number, index: number): readonly Mark[] {
    const at = this.grid.spotOf(process, index);
    const { kind } = event;
    if (at === undefined || kind === 'init' || kind === 'receive') return [];
    const changed = kind === 'crash' && (this.options.changes?.faults.has(process) ?? false);
    const look = {
      at,
      emphasis: this.#emphasis(index < (this.#litCounts?.[process] ?? 0)),
      changed,
    };
    if (!this.grid.isTimed)
      return kind === 'send' ? [] : [{ kind, text: this.#textOf(event), ...look }];
    // Events that share a column get one mark, which the last of them names.
    const isLast = this.grid.spotOf(process, index + 1)?.column !== at.column;
    if (kind === 'decide')
      return [{ kind, text: this.#wrapped(`decides ${event.value}`), ...look }];
    if (kind !== 'send') return isLast ? [{ kind, text: this.#textOf(event), ...look }] : [];
    const { label } = this.run.messages[event.message]!;
    if (!isLast || label === undefined || this.options.labels === false) return [];
    return [{ kind: 'compute', text: this.#wrapped(label), ...look }];
  }

  /** Truncates a text that will be wrapped in a box: first each word, and then the whole text. */
  #wrapped(text: string): string {
    return this.#truncate(
      text.replace(/\S+/g, (word) => this.#truncate(word)),
      MAX_WRAPPED_LENGTH,
    );
  }

  #textOf(event: Event): string | undefined {
    if (event.kind === 'decide') return this.#truncate(event.value);
    if (event.kind !== 'checkpoint' || this.options.labels === false) return undefined;
    return event.label === undefined ? undefined : this.#truncate(event.label);
  }

  #truncate(text: string, maxLength = MAX_TEXT_LENGTH): string {
    if (text.length <= maxLength) return text;
    const short = `${text.slice(0, maxLength - 4)}…`;
    this.fullTexts.push(`${short} in full: ${text}`);
    return short;
  }

  #emphasis(isLit: boolean): Emphasis {
    if (this.#litCounts === undefined) return 'plain';
    return isLit ? 'lit' : 'muted';
  }
}

/** Says which rounds `roundColumns` has left out. */
export function gapNotes(columns: readonly Column[]): readonly string[] {
  return columns.flatMap((column) =>
    column.kind === 'gap'
      ? [
          `rounds ${column.from} to ${column.to} are not shown because they have no crashes, ` +
            'decisions or lost messages',
        ]
      : [],
  );
}

function crowdNotes(omitted: number, { byzantine }: Run): readonly string[] {
  if (omitted === 0) return [];
  if (byzantine) return [`${omitted} messages that follow the algorithm are not shown`];
  return [`${omitted} messages are not shown because their senders do not crash in that round`];
}
