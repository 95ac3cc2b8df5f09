import { executionDiagram } from '../../draw/model/execution-diagram.js';
import { type DrawnRelation, namedCell, type PictureCell } from '../../draw/model/picture.js';
import { sentBy, silencedIn } from '../../draw/model/silenced.js';
import {
  firstDifference,
  type Viewport,
  viewportOf,
  type Zoom,
} from '../../draw/model/viewport.js';
import type { Execution, Model } from '../../kernel/index.js';
import { CausalPast } from '../../model/causal-past.js';
import { faultyIn, isFailureFree } from '../../model/failures/omissions.js';
import { actionBetween } from '../../proof/levels/level-action.js';
import { failureCount } from '../../proof/levels/level-words.js';
import { changesBetween } from '../../similarity/chain/changes-between.js';
import type { ForcedDecision } from '../../similarity/chain/forced-decision.js';
import { type Comparison, compare } from '../../similarity/link/comparison.js';
import { type LinkMarks, marksOf } from '../../similarity/link/link-marks.js';
import { count } from '../../support/text/count.js';
import type { Names } from '../../support/text/names.js';
import { linkRelation } from '../views/shown-step.js';
import type { RowExecution, RowSign, ShownRow } from './proof-row.js';

export interface RowDrawing {
  readonly model: Model;
  readonly names: Names;
  /** The maximum numbers of processes and rounds in a diagram. */
  readonly zoom: Pick<Zoom, 'processes' | 'rounds'>;
  /** Whether to draw the messages of processes that the row does not silence. */
  readonly hasAllMessages: boolean;
  /** The process whose view is highlighted. */
  readonly viewer: number | undefined;
  readonly decisionIn: (execution: RowExecution) => ForcedDecision<string> | undefined;
}

/** An execution, and the step that leads to it from the previous one. */
export interface LevelCell extends PictureCell {
  /** What the step changes. */
  readonly step: string | undefined;
  /** A few words below the diagram. */
  readonly footnote: string | undefined;
}

/** A row's diagrams, and whether they leave out any messages. */
export interface RowCells {
  readonly cells: readonly LevelCell[];
  readonly omitsMessages: boolean;
}

/** With a larger f, the crashes in use are only given as a number. */
const MAX_TOKENS = 4;

/** Each diagram marks what differs from the one before it, and counts its crashes. */
export function rowCells({ executions, signs }: ShownRow, drawing: RowDrawing): RowCells {
  const { model, names, viewer } = drawing;
  const steps = signs.map((_, i) =>
    compare(model, executions[i]!.execution, executions[i + 1]!.execution),
  );
  // An equation has only one execution, and so no step.
  const ends = compare(model, executions[0]!.execution, executions.at(-1)!.execution);
  const viewport = rowViewport(ends, steps, signs, drawing);
  const diagrams = executions.map((_, i) => {
    const step = steps[i - 1];
    const shown = step?.second ?? ends.first;
    const marks = step && changesIn(step, signs[i - 1]!);
    const past = viewer === undefined ? undefined : new CausalPast(shown.delivery, viewer);
    return executionDiagram({ model, shown, marks, past, viewport });
  });
  const senders = diagrams.flatMap(silencedIn);
  const omitsMessages =
    !drawing.hasAllMessages &&
    steps.length > 0 &&
    viewer === undefined &&
    senders.length > 0 &&
    viewport.processes.some((p) => !senders.includes(p));
  const footnoteOf = failureCounter(executions, model);
  const relations = steps.map((step, i) => relationOf(step, signs[i]!));
  // A witness whose views differ after it has decided gets no band over its whole line.
  const witnesses = relations.map((relation, i) =>
    relation.kind === 'similar' &&
    viewer === undefined &&
    !steps[i]!.comparisons[relation.witness!]!.difference
      ? relation.witness
      : undefined,
  );
  const cells = executions.map((it, i): LevelCell => {
    const rows = diagrams[i]!.rows.map((row) => {
      const isWitness = [row.process === witnesses[i - 1], row.process === witnesses[i]] as const;
      return isWitness.includes(true) && row.name === undefined ? { ...row, isWitness } : row;
    });
    const full = { ...diagrams[i]!, rows };
    const decision = drawing.decisionIn(it);
    const diagram = { ...(omitsMessages ? sentBy(full, senders) : full), decision };
    return {
      ...namedCell({ diagram, name: it.name, relation: relations[i - 1] }, names),
      step: signs[i - 1]?.words,
      footnote: footnoteOf(it.execution),
    };
  });
  return { cells, omitsMessages };
}

/** The same processes and rounds in every diagram, chosen for what the steps change. */
function rowViewport(
  ends: Comparison,
  steps: readonly Comparison[],
  signs: readonly RowSign[],
  { model, zoom, viewer }: RowDrawing,
): Viewport {
  const named = steps.flatMap(({ first, second }) => {
    const action = actionBetween(model, first.execution, second.execution);
    return [
      ...('process' in action ? [action.process] : []),
      ...('to' in action ? [action.to] : []),
    ];
  });
  const pinned = [viewer, ...named, ...signs.map((it) => it.witness)].flatMap((it) =>
    it !== undefined && ends.processes.includes(it) ? it : [],
  );
  return viewportOf(ends, { ...zoom, ...changedRounds(steps, zoom.rounds), pinned });
}

/**
 * The rounds that include the start of each step's change. There are more than `wanted` only if the
 * changes need them. Spare room goes to the round before the first change, and then to later ones.
 */
function changedRounds(
  steps: readonly Comparison[],
  wanted: number,
): Pick<Zoom, 'rounds' | 'centre'> {
  if (steps.length === 0) return { rounds: wanted, centre: undefined };
  const starts = steps.map(firstDifference);
  const first = Math.min(...starts);
  const needed = Math.max(...starts) - first + 1;
  // A viewport starts one round before its centre.
  return needed < wanted
    ? { rounds: wanted, centre: first }
    : { rounds: needed, centre: first + 1 };
}

/** In a small diagram, marks for several changes, or for their consequences, would cover it. */
function changesIn(step: Comparison, { isLink }: RowSign): LinkMarks | undefined {
  if (!isLink && changesBetween(step.first.execution, step.second.execution).length > 1)
    return undefined;
  return { ...marksOf(step), news: new Set(), silent: new Set() };
}

function relationOf(step: Comparison, { isLink, witness }: RowSign): DrawnRelation {
  return isLink ? linkRelation(step, witness) : { kind: 'connected', witness: undefined };
}

/** A row without failures needs no count, and one with omissions does not count crashes. */
function failureCounter(
  row: readonly RowExecution[],
  { f }: Model,
): (execution: Execution) => string | undefined {
  if (row.every((it) => isFailureFree(it.execution))) return () => undefined;
  return row.some((it) => it.execution.omissions?.length)
    ? failureCount
    : (execution) => crashesInUse(execution, f);
}

function crashesInUse(execution: Execution, f: number): string {
  const used = faultyIn(execution).size;
  const tokens = f > MAX_TOKENS ? '' : `${'●'.repeat(used)}${'○'.repeat(f - used)} `;
  return `${tokens}${used} of ${count(f, 'crash', 'crashes')}`;
}
