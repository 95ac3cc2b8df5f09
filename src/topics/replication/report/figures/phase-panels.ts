import type { Block, Item, Point, Role } from '../../../../draw/layout/figure.js';
import { box, group, line, text } from '../../../../draw/layout/items.js';
import { along, moved } from '../../../../draw/layout/plane.js';
import { arrow, bar, contradiction, cross, dot } from '../../../../draw/layout/symbols.js';
import { measure } from '../../../../draw/model/label.js';
import type { PhaseDiagram, PhaseMessage, PhaseStep } from './phase-diagram.js';
import { BOX_FONT, hasBox, type PhaseGrid } from './phase-grid.js';

/*
 * Draws a phase diagram, in which each server has a lane with a box for each phase of a ballot. A
 * wide diagram is split into panels, each of which shows a range of columns.
 */

/** The columns from `first` up to, but not including, `end`. */
export interface PanelColumns {
  readonly first: number;
  readonly end: number;
}

const [NAME_FONT, HEADER] = [17, 28];

/**
 * Splits the columns into the fewest panels of at most `width`, of similar size. Among such
 * splits, it prefers those that cut few messages.
 */
export function splitColumns(grid: PhaseGrid, width: number): readonly PanelColumns[] {
  const cuts = cutCosts(grid);
  const maxWidth = Math.max(1, width - namesWidth(grid.diagram));
  // Dynamic programming: `best[end]` is the cheapest split of the columns before `end`, and `first`
  // is where its last panel starts.
  const best = [{ cost: 0, first: 0 }];
  for (let end = 1; end <= grid.columns.length; end++) {
    best[end] = { cost: Number.POSITIVE_INFINITY, first: 0 };
    for (let first = end - 1; first >= 0; first--) {
      const [left, right] = edgesOf(grid, { first, end });
      if (right - left > maxWidth && first < end - 1) break;
      // The large constant favours few panels, and the square favours panels of equal width.
      const panelCost = 100 + 4 * ((right - left) / maxWidth) ** 2 + cuts[end - 1]!;
      if (best[first]!.cost + panelCost < best[end]!.cost)
        best[end] = { cost: best[first]!.cost + panelCost, first };
    }
  }
  const panels: PanelColumns[] = [];
  for (let end = grid.columns.length; end > 0; end = best[end]!.first)
    panels.unshift({ first: best[end]!.first, end });
  return panels.length > 0 ? panels : [{ first: 0, end: 0 }];
}

/**
 * Draws some columns, with the steps and messages that end before column `until`. A panel begins
 * where the previous one's boxes end, so their messages start on the senders' lines.
 */
export function phasePanel(grid: PhaseGrid, columns: PanelColumns, until = columns.end): Block {
  const { diagram } = grid;
  const [left, right] = edgesOf(grid, columns);
  const nameWidth = namesWidth(diagram);
  const steps = diagram.steps.filter(({ column }) => column >= columns.first && column < until);
  const headings = phaseHeadings(grid, columns);
  const top = headings.length > 0 ? HEADER : 0;
  const arrows = diagram.messages.flatMap((it, i) => {
    const last = diagram.steps[it.fate === 'received' ? it.to : it.from]!.column;
    // A complete panel also shows the messages that continue into the next one.
    const isShown = last < until || until === columns.end;
    const path = grid.paths[i]!;
    const start = { x: left, y: grid.y(diagram.steps[it.from]!.lane) };
    const shown = path[0]!.x === left ? path.with(0, start) : path;
    return isShown ? messageItems(diagram, it, shown, [left, right]) : [];
  });
  const items = [
    ...diagram.lanes.flatMap((name, lane) => [
      text({ x: left - nameWidth, y: grid.y(lane) }, 'start', name, NAME_FONT, 'process'),
      ...laneItems(grid, lane, [left, right], until),
    ]),
    ...headings,
    ...steps.flatMap((it) => stepItems(grid, it)),
    ...arrows,
  ];
  return {
    width: nameWidth + right - left,
    height: top + grid.height,
    items: [group(items, { x: nameWidth - left, y: top })],
  };
}

/** Cutting an arrow costs more than one more panel, because a page may end at the cut. */
const CUT_ARROW = 200;

/** The cost of ending a panel after each column. Messages that pass through it cost the most. */
function cutCosts({ diagram: { steps, messages }, columns }: PhaseGrid): readonly number[] {
  const senders = new Set(messages.map(({ from }) => steps[from]!.column));
  const costs = columns.map((_, i): number => (senders.has(i) ? 0.5 : 0));
  for (const it of messages.filter((it) => it.fate === 'received'))
    for (let i = steps[it.from]!.column + 1; i < steps[it.to]!.column; i++) costs[i]! += CUT_ARROW;
  return costs;
}

type Edges = readonly [left: number, right: number];

function edgesOf({ columns, width }: PhaseGrid, { first, end }: PanelColumns): Edges {
  return [columns[first - 1]?.right ?? 0, end === columns.length ? width : columns[end - 1]!.right];
}

function namesWidth({ lanes }: PhaseDiagram): number {
  return Math.max(...lanes.map((it) => measure(it, NAME_FONT))) + 4;
}

/** A server's line, which is dotted while the server is down. */
function laneItems(grid: PhaseGrid, lane: number, edges: Edges, until: number): readonly Item[] {
  const changes = grid.diagram.steps.filter(
    (it) => it.lane === lane && it.column < until && ['crash', 'recovery'].includes(it.kind),
  );
  const xs = [0, ...changes.map((it) => grid.box(it).at.x), grid.width];
  return xs.slice(1).flatMap((x, i) => {
    const [from, to] = clipped(
      [xs[i]!, x].map((it) => ({ x: it, y: grid.y(lane) })),
      edges,
    );
    const isDown = changes[i - 1]?.kind === 'crash';
    return from && to ? line(from, to, isDown ? 'dead' : 'process') : [];
  });
}

/** A bracket over each series of columns in one phase, unless a column mixes phases. */
function phaseHeadings(grid: PhaseGrid, { first, end }: PanelColumns): readonly Item[] {
  const spans: { phase: string; ballot: number | undefined; first: number; last: number }[] = [];
  const inOrder = grid.diagram.steps.toSorted((a, b) => a.column - b.column);
  for (const { phase, ballot, column } of inOrder) {
    const span = spans.at(-1);
    if (phase === undefined) continue;
    if (span?.phase === phase && span.ballot === ballot) span.last = column;
    else if (span?.last === column) return [];
    else spans.push({ phase, ballot, first: column, last: column });
  }
  return spans.flatMap((span) => {
    const [from, to] = [Math.max(first, span.first), Math.min(end - 1, span.last)];
    if (from > to) return [];
    const [a, b] = [
      { x: grid.columns[from]!.left, y: -7 },
      { x: grid.columns[to]!.right, y: -7 },
    ];
    return [
      text(moved(along(a, b, 0.5), 0, -12), 'middle', span.phase, BOX_FONT, 'round'),
      ...[line(moved(a, 0, 5), a, 'link'), line(a, b, 'link'), line(b, moved(b, 0, 5), 'link')],
    ];
  });
}

const BALLOTS = ['ballot0', 'ballot1', 'ballot2', 'ballot3', 'ballot4', 'ballot5'] as const;

export function ballotRole(ballot: number | undefined): Role {
  return ballot === undefined ? 'link' : BALLOTS[ballot % BALLOTS.length]!;
}

function stepItems(grid: PhaseGrid, step: PhaseStep): readonly Item[] {
  const { at, width, height } = grid.box(step);
  if (!hasBox(step)) return [step.kind === 'crash' ? cross(at, 6) : dot(at, 2.5)];
  const lineHeight = grid.spacing.line;
  const lineAt = (i: number): Point => moved(at, 0, (i - step.details.length / 2) * lineHeight);
  return [
    ...(step.violates ? [contradiction({ at, width: width + 12, height: height + 12 })] : []),
    box(at, width, height, 5, ballotRole(step.ballot)),
    text(lineAt(0), 'middle', step.heading, BOX_FONT, 'bold'),
    ...step.details.flatMap((it, i) => [
      ...(it.isMarked ? [box(lineAt(i + 1), width - 8, lineHeight - 2, 3, 'marker')] : []),
      text(lineAt(i + 1), 'middle', it.text, BOX_FONT, 'label'),
    ]),
  ];
}

/**
 * The part of a message that is in the panel. A lost message ends at a bar, and one in transit is
 * faint. A received message has its ballot's colour, unless it causes no step or tells the leader
 * of an accepted value (`isMarked`).
 */
function messageItems(
  { steps }: PhaseDiagram,
  message: PhaseMessage,
  path: readonly Point[],
  edges: Edges,
): readonly Item[] {
  const points = clipped(path, edges);
  const tip = path.at(-1)!;
  if (message.fate !== 'received') {
    if (points.length === 0) return [];
    const isLost = message.fate === 'lost';
    return isLost
      ? [line(path[0]!, tip, 'lost'), bar(tip, 6)]
      : [arrow(path[0]!, tip, 'muted', 'more')];
  }
  const causesNoStep = steps[message.to]!.kind === 'arrival';
  const role =
    message.isMarked || causesNoStep ? 'message' : ballotRole(steps[message.from]!.ballot);
  const emphasis = message.isMarked ? 'changed' : causesNoStep ? 'muted' : 'plain';
  return points
    .slice(1)
    .map((to, i) => ({ ...line(points[i]!, to, role, emphasis), head: to === tip }));
}

/** The part of a path between two edges. The path runs from left to right. */
function clipped(path: readonly Point[], [left, right]: Edges): readonly Point[] {
  return path.slice(1).flatMap((to, i) => {
    const from = path[i]!;
    if (to.x <= left || from.x >= right) return [];
    const at = (x: number): Point => along(from, to, (x - from.x) / (to.x - from.x));
    const end = to.x > right ? at(right) : to;
    // Only the first visible segment adds its start, since the others start where the last one
    // ended.
    return i === 0 || from.x <= left ? [from.x < left ? at(left) : from, end] : [end];
  });
}
