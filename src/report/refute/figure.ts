import type { Arrow, Diagram, Mark, ViolationLegend } from '../../draw/model/diagram.js';
import type { Picture } from '../../draw/model/picture.js';
import type { Message, Run } from '../../events/run.js';
import type { Model } from '../../kernel/model/model.js';
import { quotedExecution } from '../../lower-bound/chain/notation.js';
import { hasSignatures } from '../../lower-bound/failures/adversary.js';
import type { SentMessage } from '../../lower-bound/failures/delivery.js';
import { valueText } from '../../refute/algorithm/decided-value.js';
import type { Outcome } from '../../refute/algorithm/outcome.js';
import { involved, type Violation } from '../../refute/algorithm/property.js';
import { brokenProperty, explainViolation } from '../../refute/explanation.js';
import type { Judgement } from '../../refute/plan/refutation.js';
import type { TracedRound, TraceMarks } from '../../refute/runtime/simulator/trace.js';
import { list } from '../../text/list.js';
import { type Naming, renameProcesses } from '../pictures/naming.js';
import { type OutcomeDetails, outcomePicture, withContent } from '../pictures/outcome-picture.js';
import { sentRun } from './decisions.js';
import { coinNote, coinWords, modelWords } from './judgement.js';
import { shownTrace } from './shown-trace.js';
import { whoToldWhat } from './told.js';

/** What an algorithm did in one execution. */
export interface DrawnOutcome {
  readonly algorithm: string;
  readonly model: Model;
  readonly problem: Judgement['problem'];
  readonly outcome: Outcome;
  readonly violation: Violation | undefined;
  readonly coin?: number;
  readonly sent?: readonly SentMessage[];
  readonly causes?: readonly string[];
  /** The number by which `causes` refer to the first process. Default: 0. */
  readonly first?: number | undefined;
  /** Why the algorithm was bound to fail in this model, if that is known. It names n and f. */
  readonly remark?: string | undefined;
  /** Its marks are the path to the violation. */
  readonly trace?: readonly TracedRound[] | undefined;
}

export interface FigureStyle extends Omit<OutcomeDetails, 'trace' | 'run'> {
  /** Whether to show the content of all messages, and the states. */
  readonly isDetailed?: boolean | undefined;
}

/** With more processes than this, there is no room to label the path with its messages. */
const MOST_LABELLED = 7;

/**
 * The figure of an algorithm's execution. A counterexample can be read without the report: the
 * title states the violation, the wrong decisions are framed, the messages that led to them stand
 * out, and the caption gives the cause.
 */
export function executionFigure(drawn: DrawnOutcome, options: FigureStyle = {}): Picture {
  const { algorithm, model, outcome, violation, causes = [] } = drawn;
  const { isDetailed, naming = {}, marks = true } = options;
  const path = new Path(marks && violation ? drawn.trace : undefined, naming);
  const run = path.labelled(sentRun(outcome.execution, model.rounds, drawn.sent));
  const trace = isDetailed ? drawn.trace : undefined;
  const picture = outcomePicture(outcome, model, { ...options, run, trace });
  const notation = quotedExecution(outcome.execution, naming.first);
  const cell = picture.cells[0]!;
  if (violation === undefined) {
    const name = `${algorithm} in ${notation}${coinWords(drawn)}`;
    return { ...picture, title: name, cells: [{ ...cell, name }] };
  }
  const { first = 0 } = naming;
  const how = renamed(violationWords(outcome, violation, first), first, naming);
  const told = whoToldWhat(outcome.execution, drawn.sent, first);
  // After the list of forgeries, one of their effects is enough.
  const sentences = [
    ...(drawn.remark ? [drawn.remark] : []),
    ...told.map((sentence) => renamed(sentence, first, naming)),
    ...causes
      .slice(told.length > 0 ? -1 : 0)
      .map((cause) => renamed(cause, drawn.first ?? 0, naming)),
  ];
  const setting = settingWords(drawn);
  const diagram = marks ? marked(cell.diagram, run, path, violation, naming) : cell.diagram;
  return {
    ...picture,
    title: `${algorithm} violates ${brokenProperty(violation)}: ${how}`,
    showsTitle: true,
    cells: [{ ...cell, diagram }],
    caption: sentences.join(' ') || undefined,
    notes: setting ? [...picture.notes, renamed(setting, 0, naming)] : picture.notes,
  };
}

/** A text may quote the user's own "p1", so it is left alone if it has the right numbers. */
function renamed(text: string, first: number, naming: Naming): string {
  if (naming.processes === undefined && first === (naming.first ?? 0)) return text;
  return renameProcesses(renameProcesses(text, { first: -first }), naming);
}

/** Does not call the processes correct, which readers take to mean that their decisions are. */
function violationWords(outcome: Outcome, violation: Violation, first: number): string {
  if (violation.property !== 'agreement') return explainViolation({ ...outcome, violation }, first);
  return list(
    violation.processes.map(
      (p) => `p${p + first} decides ${valueText(outcome.decisions[p]?.value)}`,
    ),
  );
}

/** What a reader must know about the model to follow the figure. */
function settingWords(drawn: DrawnOutcome): string {
  const { model, problem, remark, coin, sent = [] } = drawn;
  const isSigned = hasSignatures(model) && sent.some(({ text }) => text?.includes('⟨'));
  return [
    ...(remark && coin === undefined
      ? []
      : [`The execution has ${modelWords(model)}${coinNote(drawn)}.`]),
    ...(problem.validity === 'sender' ? ['p0 broadcasts its input.'] : []),
    ...(isSigned ? ['⟨v⟩ is v with the signature of the process in the subscript.'] : []),
  ].join(' ');
}

/** The parts of an execution that its trace marks. */
class Path {
  readonly #trace: readonly TracedRound[];
  readonly #marks: readonly ReadonlyMap<number, TraceMarks | undefined>[];

  constructor(trace: readonly TracedRound[] | undefined, { first }: Naming) {
    this.#trace = shownTrace(trace ?? [], first);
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

  labelled(run: Run): Run {
    if (run.events.length > MOST_LABELLED) return run;
    const messages = run.messages.map((it) =>
      this.has(it) && it.label === undefined ? withContent(it, this.#trace) : it,
    );
    return { ...run, messages };
  }
}

/** Forged messages have the colour of a change, so their effects are drawn like a view. */
function marked(
  diagram: Diagram,
  run: Run,
  path: Path,
  violation: Violation,
  naming: Naming,
): Diagram {
  const isForged = run.messages.some(({ tampered }) => tampered);
  const markedArrow = (arrow: Arrow): Arrow => {
    if (arrow.tampered || !path.has(run.messages[arrow.message]!)) return arrow;
    return isForged ? { ...arrow, emphasis: 'lit' } : { ...arrow, changed: true };
  };
  const rows = diagram.rows.map((row) => ({ ...row, changed: path.startsAt(row.process, run) }));
  const origins = rows.filter(({ changed }) => changed);
  const property = violation.property === 'own' ? 'the property' : brokenProperty(violation);
  const legend: ViolationLegend = {
    path: isForged ? 'affected by a Byzantine process' : pathWords(origins, naming),
    decisions: `violates ${property}`,
  };
  const arrows = diagram.arrows.map(markedArrow);
  return {
    ...diagram,
    rows,
    arrows,
    marks: withWrongDecisions(diagram, violation),
    violation: legend,
  };
}

function pathWords(origins: Diagram['rows'], naming: Naming): string {
  if (origins[0] === undefined) return 'leads to the violation';
  const names = origins.map(({ process }) => renameProcesses(`p${process}`, naming));
  const { value } = origins[0];
  return names.length > 2 ? `path of the ${value}` : `path of ${list(names)}'s ${value}`;
}

/** A process that fails to decide gets a mark at the end of its line. */
function withWrongDecisions({ marks, columns }: Diagram, violation: Violation): readonly Mark[] {
  const named = involved(violation);
  const framed = marks.map((mark) =>
    mark.kind === 'decide' && named.includes(mark.at.row) ? { ...mark, isWrong: true } : mark,
  );
  const isUndecided = violation.property === 'termination' && violation.deadline === undefined;
  if (!isUndecided || columns.length === 0) return framed;
  const at = { row: violation.process, column: columns.length - 1, side: 'end' } as const;
  const look = { emphasis: 'plain', changed: false, isWrong: true } as const;
  return [...framed, { kind: 'decide', at, text: 'none', ...look }];
}
