import { METRICS, type Metrics } from '../draw/metrics.js';

/** The space on the page that can be seen without scrolling, in pixels. */
export interface Room {
  readonly width: number;
  readonly height: number;
}

/** How many lines and columns of which kind a diagram can have on a page. */
export interface Shape {
  readonly rows: number;
  readonly rounds: number;
  readonly gaps: number;
  /** What it needs beside its rounds, for names, values and decisions, and at the edges. */
  readonly margin: number;
}

/** How both diagrams of a link are drawn: each `width` pixels wide, and `scale` times larger. */
export interface PairArrangement {
  readonly isBeside: boolean;
  readonly width: number;
  readonly scale: number;
  readonly metrics: Metrics;
}

/** The space between two diagrams for the sign between them, and above each one for its name. */
const [GAP, CAPTION] = [44, 30];

/** The limits of a row and of a round, and what both would be if there were space. */
const ROW = { least: 19, good: 36, most: 64 } as const;
const ROUND = { least: 72, good: 160, most: 300 } as const;
const LARGEST = 1.7;

/**
 * Beside each other or below each other, whichever makes the diagrams larger. This depends on the
 * page and on the model, but not on the link, so that nothing jumps from one link to the next.
 */
export function arrange(shape: Shape, { width, height }: Room): PairArrangement {
  const [half, wide] = [(width - GAP) / 2, width - 2];
  const beside = { width: half, height: height - CAPTION };
  const below = { width: wide, height: height / 2 - CAPTION };
  const isBeside = qualityOf(shape, beside) >= qualityOf(shape, below);
  const room = isBeside ? beside : below;
  return { isBeside, width: room.width, ...fitted(shape, room) };
}

/**
 * How close rows and rounds come to a good size, or how far they exceed it. Where the least rows do
 * not fit, the reader scrolls.
 */
function qualityOf(shape: Shape, room: Room): number {
  const row = Math.max(ROW.least, rowHeight(shape, room)) / ROW.good;
  const round = roundWidth(shape, room) / ROUND.good;
  return Math.min(LARGEST, row, round);
}

function rowHeight({ rows }: Shape, { height }: Room): number {
  const { header, edge } = METRICS.full;
  return (height - header - edge) / rows;
}

function roundWidth({ rounds, gaps, margin }: Shape, { width }: Room): number {
  return (width - margin - gaps * METRICS.full.gap) / Math.max(1, rounds);
}

/** Rows and rounds become smaller where space is short, but text remains readable. */
function fitted(shape: Shape, room: Room): Pick<PairArrangement, 'scale' | 'metrics'> {
  const scale = Math.max(1, qualityOf(shape, room));
  const inner = { width: room.width / scale, height: room.height / scale };
  const row = clamp(rowHeight(shape, inner), ROW);
  const round = clamp(roundWidth(shape, inner), ROUND);
  const { full } = METRICS;
  const metrics: Metrics = {
    ...full,
    row,
    crowdedRow: row,
    roundMin: round,
    roundMax: round,
    font: Math.min(full.font, Math.max(12, 0.6 * row)),
    small: Math.min(full.small, Math.max(11, 0.5 * row)),
    pill: Math.min(full.pill, 0.42 * row),
  };
  return { scale, metrics };
}

function clamp(value: number, { least, most }: { least: number; most: number }): number {
  return Math.min(most, Math.max(least, value));
}
