import { CausalPast } from '../../model/causal-past.js';
import type { Comparison } from '../../similarity/link/comparison.js';
import { earlyDecision } from '../../similarity/link/deadline-witness.js';
import { type LinkMarks, linkMarks } from '../../similarity/link/link-marks.js';
import type { LinkReason } from '../../similarity/link/link-reason.js';
import type { Arrow, Diagram } from './diagram.js';
import { comparedRows, type DecisionMarks, executionDiagram } from './execution-diagram.js';
import type { Viewport } from './viewport.js';

/** Which messages a link's diagrams show. `essential` shows only those relevant to the link. */
export type ShownMessages = 'all' | 'essential';

/** With this many processes, there are too many messages to spot the ones that matter. */
const MANY_PROCESSES = 6;

export function defaultMessages(n: number): ShownMessages {
  return n < MANY_PROCESSES ? 'all' : 'essential';
}

/** How to draw a link: two executions in which a process, the witness, has the same view. */
export interface LinkDrawing {
  readonly comparison: Comparison;
  /** What to mark, if anything. */
  readonly reason: LinkReason | undefined;
  /** The process whose view is highlighted, usually the witness. */
  readonly viewer: number | undefined;
  readonly viewport: Viewport;
  readonly messages: ShownMessages;
  readonly decisions?: Readonly<Record<'before' | 'after', DecisionMarks>> | undefined;
}

/** The space-time diagrams of both executions of a link. */
export function linkDiagrams(drawing: LinkDrawing): readonly [Diagram, Diagram] {
  const { comparison, viewer, viewport, messages } = drawing;
  const { decisions = earlyDecisionOf(comparison, viewer) } = drawing;
  const { model } = comparison;
  const marks = drawing.reason && linkMarks(drawing.reason, model.n);
  const draw = (side: 'first' | 'second', decided: DecisionMarks | undefined): Diagram => {
    const shown = comparison[side];
    const past = viewer === undefined ? undefined : new CausalPast(shown.delivery, viewer);
    const plain = executionDiagram({ model, shown, marks, past, viewport, decisions: decided });
    const diagram = marks ? { ...plain, rows: comparedRows(plain, comparison) } : plain;
    return messages === 'all' ? diagram : withEssentials(diagram, viewer, marks);
  };
  return [draw('first', decisions?.before), draw('second', decisions?.after)];
}

/** A witness that decides early and then crashes is marked with the value v in both executions. */
function earlyDecisionOf(
  { model, first, second, comparisons }: Comparison,
  viewer: number | undefined,
): LinkDrawing['decisions'] {
  const compared = viewer === undefined ? undefined : comparisons[viewer];
  const round = compared && earlyDecision(model, [first.execution, second.execution], compared);
  if (round === undefined) return undefined;
  const decided = comparisons.map(({ process }) =>
    process === viewer ? { value: 'v', round } : null,
  );
  return { before: decided, after: decided };
}

const OMITTED_NOTE = 'messages unrelated to the change are not shown';

/**
 * Keeps only the marked messages, those that the viewer receives, and those that would reveal the
 * change but are no longer sent.
 */
function withEssentials(
  diagram: Diagram,
  viewer: number | undefined,
  marks: LinkMarks | undefined,
): Diagram {
  const processOf = (row: number): number => diagram.rows[row]!.process;
  const isEssential = ({ from, to, fate, changed, tells }: Arrow): boolean =>
    changed ||
    tells === true ||
    (fate === 'received' && processOf(to.row) === viewer) ||
    (fate === 'lost' && (marks?.silent.has(processOf(from.row)) ?? false));
  const arrows = diagram.arrows.filter(isEssential);
  const rows = diagram.rows.map((row) =>
    row.process === viewer ? row : { ...row, lit: undefined, emphasis: 'muted' as const },
  );
  return { ...diagram, rows, arrows, notes: [...diagram.notes, OMITTED_NOTE] };
}
