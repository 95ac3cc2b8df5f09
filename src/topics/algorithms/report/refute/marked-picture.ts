import type { Arrow, Diagram, Mark, ViolationLegend } from '../../../../draw/model/diagram.js';
import type { Picture } from '../../../../draw/model/picture.js';
import type { Model } from '../../../../kernel/model/model.js';
import type { Message, Run } from '../../../../model/events/run.js';
import type { SentMessage } from '../../../../model/failures/delivery.js';
import { groupBy } from '../../../../support/collections/groups.js';
import { plural } from '../../../../support/text/count.js';
import { list } from '../../../../support/text/list.js';
import type { Names } from '../../../../support/text/names.js';
import { processName } from '../../../../support/text/names.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { involvedProcesses, type Violation } from '../../algorithm/property.js';
import type { TracedRound, TraceMarks } from '../../engine/runtime/simulator/trace.js';
import { type OutcomeDetails, outcomePicture, withContent } from '../outcome-picture.js';
import { sentRun, withLabelNote } from './sent-run.js';
import { shownTrace } from './shown-trace.js';

/** The facts that the diagram of an algorithm's execution shows. */
export interface MarkedOutcome {
  readonly model: Model;
  readonly outcome: Outcome;
  readonly violation: Violation | undefined;
  readonly sent?: readonly SentMessage[];
  /** Every message and state. Its marks single out those that led to the violation: the path. */
  readonly trace?: readonly TracedRound[] | undefined;
}

export interface FigureStyle extends Omit<OutcomeDetails, 'trace' | 'run'> {
  /** Whether to show the content of all messages, and the states. */
  readonly isDetailed?: boolean | undefined;
  /** Selects the messages to draw. By default, all are drawn. */
  readonly isKept?: (message: Message) => boolean;
}

/** The legend for the frame around a wrong decision. The title already names the property. */
const FRAMED: Readonly<Record<Violation['property'], string>> = {
  agreement: 'conflicting decisions',
  uniform: 'conflicting decisions',
  validity: 'invalid decision',
  'trb-integrity': 'invalid decision',
  termination: 'no decision in time',
  own: 'wrong decision',
};

/** With more processes than this, there is no room to label the path with its messages. */
const MAX_LABELLED = 7;

/**
 * The one diagram of an algorithm's execution, which both its figure and its page show. The wrong
 * decisions are framed, and the messages and crashes that led to them stand out.
 */
export function markedPicture(drawn: MarkedOutcome, options: FigureStyle = {}): Picture {
  const { model, outcome } = drawn;
  const { isDetailed, names = {}, marks = true } = options;
  const violation = marks ? drawn.violation : undefined;
  const shown = drawn.trace && shownTrace(drawn.trace, names);
  const path = new CausalPath(violation && shown);
  const run = path.labelled(sentRun(outcome.execution, model.rounds, drawn.sent, options.isKept));
  const trace = isDetailed ? shown : undefined;
  const plain = outcomePicture(outcome, model, { ...options, run, trace });
  const onPath = run.messages.filter((it) => !it.lost && path.has(it));
  const isLabelled = !trace && drawn.sent && options.labels !== false;
  const picture = isLabelled ? withLabelNote(plain, run, onPath) : plain;
  if (violation === undefined) return picture;
  const cell = picture.cells[0]!;
  const diagram = withViolationMarked(cell.diagram, run, path, violation, names);
  return { ...picture, cells: [{ ...cell, diagram }] };
}

/** The same diagram without a title or a caption, for a page. */
export function runDiagram(drawn: MarkedOutcome, style: FigureStyle): Diagram {
  return markedPicture(drawn, style).cells[0]!.diagram;
}

/** The parts of an execution that its trace marks. */
class CausalPath {
  readonly #trace: readonly TracedRound[];
  readonly #marks: readonly ReadonlyMap<number, TraceMarks | undefined>[];

  constructor(trace: readonly TracedRound[] = []) {
    this.#trace = trace;
    this.#marks = this.#trace.map(
      ({ steps }) => new Map(steps.map((it) => [it.process, it.marks])),
    );
  }

  has({ from, to, round = 0 }: Message): boolean {
    return this.#marks[round]?.get(to)?.receives.includes(from) ?? false;
  }

  /** Whether the path begins with this process's input, and not with a failure. */
  startsAt(process: number, { messages }: Run): boolean {
    const sends = (message: Message): boolean =>
      message.from === process &&
      (this.#marks[message.round ?? 0]?.get(process)?.sends.includes(message.to) ?? false);
    return (this.#marks[0]?.get(process)?.state ?? false) && messages.some(sends);
  }

  /** Whether the path begins with a message that this process would have sent after its crash. */
  missesAfter(process: number, crashRound: number): boolean {
    return this.#marks
      .slice(crashRound + 1)
      .some((round) => [...round.values()].some((it) => it?.receives.includes(process)));
  }

  labelled(run: Run): Run {
    if (run.events.length > MAX_LABELLED) return run;
    const messages = run.messages.map((it) =>
      this.has(it) && it.label === undefined ? withContent(it, this.#trace) : it,
    );
    return { ...run, messages };
  }
}

/**
 * Highlights the path and frames the wrong decisions. The path normally has the `changed` colour.
 * Forged messages already use that colour, so with them the path is `lit` instead.
 */
function withViolationMarked(
  diagram: Diagram,
  run: Run,
  path: CausalPath,
  violation: Violation,
  names: Names,
): Diagram {
  const isForged = run.messages.some(({ tampered }) => tampered);
  const markedArrow = (arrow: Arrow): Arrow => {
    if (arrow.tampered || !path.has(run.messages[arrow.message]!)) return arrow;
    return isForged ? { ...arrow, emphasis: 'lit' } : { ...arrow, changed: true };
  };
  const rows = diagram.rows.map((row) => ({ ...row, changed: path.startsAt(row.process, run) }));
  const origins = rows.filter(({ changed }) => changed);
  const [only, ...others] = run.byzantine ?? [];
  const culprit = others.length > 0 ? 'a Byzantine process' : processName(names, only!);
  const legend: ViolationLegend = {
    path: isForged ? `affected by ${culprit}` : pathWords(origins, names),
    decisions: FRAMED[violation.property],
  };
  const arrows = diagram.arrows.map(markedArrow);
  const marks = withWrongDecisions(diagram, violation).map((mark) => {
    const column = diagram.columns[mark.at.column];
    const isCrash = mark.kind === 'crash' && column?.kind === 'round';
    return isCrash && path.missesAfter(mark.at.row, column.round)
      ? { ...mark, changed: true }
      : mark;
  });
  return { ...diagram, rows, arrows, marks, violation: legend };
}

function pathWords(origins: Diagram['rows'], names: Names): string {
  if (origins[0] === undefined) return 'leads to the violation';
  const values = [...groupBy(origins, ({ value }) => value)].map(([value, rows]) => {
    const owners = rows.map(({ process }) => processName(names, process));
    return owners.length > 2 ? `the ${value}` : `${list(owners)}'s ${value}`;
  });
  return `${plural(values.length, 'path', 'paths')} of ${list(values)}`;
}

/** A process that fails to decide gets a mark at the end of its line. */
function withWrongDecisions({ marks, columns }: Diagram, violation: Violation): readonly Mark[] {
  const named = involvedProcesses(violation);
  const framed = marks.map((mark) =>
    mark.kind === 'decide' && named.includes(mark.at.row) ? { ...mark, isWrong: true } : mark,
  );
  const isUndecided = violation.property === 'termination' && violation.deadline === undefined;
  if (!isUndecided || columns.length === 0) return framed;
  const at = { row: violation.process, column: columns.length - 1, side: 'end' } as const;
  const look = { emphasis: 'plain', changed: false, isWrong: true } as const;
  return [...framed, { kind: 'decide', at, text: 'none', ...look }];
}
