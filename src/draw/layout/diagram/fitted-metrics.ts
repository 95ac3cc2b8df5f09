import type { Arrow, Diagram, Mark } from '../../model/diagram.js';
import { measure } from '../../model/label.js';
import type { Room } from '../figure.js';
import { axisOf } from './axes/axis-of.js';
import { Geometry } from './geometry.js';
import { FIXED_HEIGHT, type Metrics } from './metrics.js';

/*
 * Chooses the height of a diagram's rows and the width of its columns. On a page they follow the
 * content (`fittedMetrics`), and on a slide or a screen they first fill the room (`stretched`).
 */

/** Adapts the usual metrics to what a diagram contains, and to the width that it may take. */
export function fittedMetrics(diagram: Diagram, usual: Metrics, width: number): Metrics {
  const metrics = withTallerRows(diagram, usual);
  if (diagram.violation) {
    return forCounterexample(diagram, metrics, width);
  }

  const prefersOnePanel =
    diagram.rollbacks || (diagram.marksContinuation && axisOf(diagram).canNarrow);
  return prefersOnePanel ? withNarrowerEvents(diagram, metrics, width) : metrics;
}

/** Makes the rows high enough for flat messages, rollback arrows and the boxes of timed steps. */
function withTallerRows(diagram: Diagram, metrics: Metrics): Metrics {
  const growth = growthOf(diagram, metrics.rowGrowth);
  const minHeight = axisOf(diagram).minRowHeight(diagram, metrics);
  const grown = (height: number): number => Math.max(minHeight, growth * height);
  return { ...metrics, row: grown(metrics.row), crowdedRow: grown(metrics.crowdedRow) };
}

/** Returns the factor by which rows grow: fully for a flat message, and halfway for rollbacks. */
function growthOf({ arrows, rollbacks }: Diagram, fullGrowth: number): number {
  if (arrows.some(isFlat)) {
    return fullGrowth;
  }
  return rollbacks ? (1 + fullGrowth) / 2 : 1;
}

/** Whether a message spans more than two columns per row, which makes it hard to follow. */
function isFlat({ from, to }: Arrow): boolean {
  return to.column - from.column > 2 * Math.abs(to.row - from.row);
}

/**
 * Widens a counterexample to the width of its caption, which separates the marked arrows and their
 * labels. Narrows it instead if that keeps it in one panel, and the labels still fit.
 */
function forCounterexample(diagram: Diagram, usual: Metrics, maxWidth: number): Metrics {
  const metrics = { ...usual, row: 1.2 * usual.row };
  const natural = new Geometry(diagram, metrics);
  const perRound = (width: number): number => (width - natural.margin) / diagram.columns.length;

  // The caption is 14 row heights wide, and no round is widened beyond twice its height.
  const belowCaption = perRound(14 * metrics.row);
  const flattest = 2 * diagram.rows.length * metrics.row;
  const widened = Math.max(perRound(natural.width), Math.min(belowCaption, flattest));
  const roundWidth = Math.min(perRound(maxWidth), widened);

  const fitsLabels = roundWidth >= minRoundWidth(diagram, metrics);
  return fitsLabels ? { ...metrics, roundMin: roundWidth, roundMax: roundWidth } : metrics;
}

/** Returns the width of the narrowest round in which every arrow shows beside its label. */
function minRoundWidth({ arrows }: Diagram, metrics: Metrics): number {
  const visiblePart = 6 * metrics.discRadius;
  return arrows.reduce(
    (width, { label = '' }) => Math.max(width, measure(label, metrics.labelFont) + visiblePart),
    0.6 * metrics.roundMin,
  );
}

/** Narrows the columns if the diagram then fits in one panel, and its labels still fit. */
function withNarrowerEvents(diagram: Diagram, metrics: Metrics, maxWidth: number): Metrics {
  const excess = new Geometry(diagram, metrics).width - maxWidth;
  if (excess <= 0) {
    return metrics;
  }

  const event = metrics.event - excess / diagram.columns.length;
  return event >= minEventWidth(diagram, metrics) ? { ...metrics, event } : metrics;
}

/** Returns the width of the narrowest column of events in which nothing overlaps. */
function minEventWidth({ arrows, marks }: Diagram, metrics: Metrics): number {
  const widthOf = (label = ''): number => measure(label, metrics.labelFont);
  const labels = [...arrows.map((arrow) => arrow.label), ...marks.map((mark) => mark.text)];

  const forCheckpoint = 1.3 * metrics.discRadius;
  // A label may reach into the next column, unless that has a mark on the same line.
  const forLabels = labels.map((label) => widthOf(label) / 1.5);
  const forNeighbours = marks.flatMap((mark, i) => {
    const next = marks[i + 1];
    return next && areNeighbours(mark, next) ? (widthOf(mark.text) + widthOf(next.text)) / 2 : [];
  });
  return Math.max(forCheckpoint, ...forLabels, ...forNeighbours);
}

function areNeighbours(left: Mark, right: Mark): boolean {
  return right.at.row === left.at.row && right.at.column === left.at.column + 1;
}

type Limits = readonly [min: number, max: number];

/** The limits on the height of a row, and on the width of a round or an event. */
export type StretchLimits = Readonly<Record<'row' | 'column', Limits>>;

/** Returns the metrics that make a diagram fill a room, as far as the limits allow. */
export function stretched(
  diagram: Diagram,
  base: Metrics,
  room: Room,
  limits: StretchLimits,
): Metrics {
  const natural = new Geometry(diagram, base);
  const row = clamp(rowHeightToFill(natural, room.height), limits.row);
  const column = clamp(columnWidthToFill(natural, room.width), limits.column);

  return {
    ...base,
    row,
    crowdedRow: row,
    rowGrowth: FIXED_HEIGHT,
    roundMin: column,
    roundMax: column,
    event: column,
    font: clamp(0.6 * row, [base.labelFont, base.font]),
    discRadius: Math.min(base.discRadius, 0.42 * row),
  };
}

function rowHeightToFill({ diagram, metrics, isHeaded }: Geometry, height: number): number {
  const rows = diagram.rows.length;
  const available = height - (isHeaded ? metrics.header : metrics.edge) - metrics.edge;

  // Above the first line and below the last is half a row, or two font sizes if that is less.
  const withHalfRows = available / rows;
  const withFontSizes = (available - 4 * metrics.labelFont) / Math.max(1, rows - 1);
  return Math.max(withHalfRows, withFontSizes);
}

function columnWidthToFill({ diagram, metrics, margin }: Geometry, width: number): number {
  // A gap for omitted rounds keeps its width.
  const gaps = diagram.columns.filter(({ kind }) => kind === 'gap').length;
  const available = width - margin - gaps * metrics.gap;
  return available / Math.max(1, diagram.columns.length - gaps);
}

function clamp(value: number, [min, max]: Limits): number {
  return Math.min(max, Math.max(min, value));
}
