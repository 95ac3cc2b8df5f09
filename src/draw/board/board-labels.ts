import { groupBy } from '../../support/collections/groups.js';
import { overlap } from '../layout/diagram/crossing.js';
import type { Geometry } from '../layout/diagram/geometry.js';
import { type Label, placeLabels } from '../layout/diagram/layers/arrow-labels.js';
import type { CentredBox } from '../layout/figure.js';
import { along, moved } from '../layout/plane.js';
import { measure } from '../model/label.js';
import {
  type Board,
  boardMessages,
  earlyDecisionRound,
  handleName,
  type MessageHandle,
  spotsOf,
} from './board.js';

/*
 * Keeps labels and buttons apart on a board (an interactive diagram) with Byzantine failures. A
 * label shows what a Byzantine process sends. A handle is a part that the reader can tap, and a
 * bead is the small square that serves as the handle of a message without a label.
 */

/** The height of a label, and the gap that is kept free around it, in pixels. */
const [HEIGHT, GAP] = [17, 3];

/** The area at the end of a round in which arrowheads meet. */
const ARRIVAL_ZONE = { width: 26, height: 24 };

/** The size of a decision before the last round, which covers the start of the next round. */
export const EARLY_DECISION_SIZE = 42;

/** A lost message stops within this last part of its round. */
const STOP_ZONE = 0.25;

/** The places of a board's labels and beads, by handle name. */
export interface MessageBoxes {
  readonly places: ReadonlyMap<string, CentredBox>;
  /** Whether one of them had to cover another one or an arrowhead. */
  readonly isCrowded: boolean;
}

/**
 * Places one box on each message of a Byzantine board that has a label or a handle. A label is
 * close to the receiver and serves as its message's handle. A bead is close to the sender.
 */
export function messageBoxes(board: Board, geometry: Geometry): MessageBoxes {
  const { handles = [], tampering, comparison } = board;
  const textOf = (it: MessageHandle): string => tampering?.(it)?.label ?? '';
  const drawn = boardMessages(board);
  const lost = drawn.filter(({ arrives }) => !arrives);
  const named = [...drawn.filter(textOf), ...handles]
    .filter((it) => it.kind === 'message')
    .map((it) => [handleName(it), it] as const);
  // Wide boxes, and those on messages to a neighbouring line, fit in few places, so they go first.
  const span = (it: MessageHandle): number => Math.abs(it.to - it.process);
  const all = [...new Map(named).values()].sort(
    (a, b) => a.round - b.round || textOf(b).length - textOf(a).length || span(a) - span(b),
  );
  const lines = comparison.processes.map((p) => geometry.y(p));
  const decisions = comparison.processes.flatMap((row) => {
    const column = earlyDecisionRound(board, row);
    if (column === undefined) return [];
    const at = { x: geometry.edges[column]! + EARLY_DECISION_SIZE / 2, y: geometry.y(row) };
    return { at, width: EARLY_DECISION_SIZE, height: EARLY_DECISION_SIZE };
  });
  const places = new Map<string, CentredBox>();
  let [isCrowded, earlier] = [false, [] as readonly CentredBox[]];
  for (const [round, messages] of groupBy(all, (it) => it.round)) {
    const ends = [round - 1, round].flatMap((it) => (it > 0 ? arrivals(geometry, it, lost) : []));
    const boxes = [...geometry.sideAreas(), ...ends, ...earlier, ...decisions];
    const labels = messages.map((it) => labelOf(geometry, it, textOf(it)));
    earlier = placeLabels(labels, { boxes, lines, arrows: [] });
    for (const [i, place] of earlier.entries()) {
      isCrowded ||= [...boxes, ...earlier.slice(0, i)].some((it) => overlap(it, place));
      places.set(handleName(messages[i]!), { ...place, width: place.width - GAP, height: HEIGHT });
    }
  }
  return { places, isCrowded };
}

/** A framed label is placed close to the end of its arrow, so a bead's arrow is reversed. */
function labelOf(geometry: Geometry, message: MessageHandle, text: string): Label {
  const spots = spotsOf(message);
  const [from, to] = [geometry.point(spots.from), geometry.point(spots.to)];
  const arrow = text ? { from, to } : { from: along(from, to, 1 - STOP_ZONE), to: from };
  const width = Math.max(HEIGHT, measure(text, geometry.metrics.labelFont) + 9);
  return { arrow, width: width + GAP, height: HEIGHT + GAP, frame: 'value' };
}

/** Where the messages of a round end on each line. */
function arrivals(geometry: Geometry, round: number, lost: readonly MessageHandle[]): CentredBox[] {
  const stopping = STOP_ZONE * (geometry.edges[round]! - geometry.edges[round - 1]!);
  return geometry.diagram.rows.map((_, row) => {
    const misses = lost.some((it) => it.round === round && it.to === row);
    const width = Math.max(ARRIVAL_ZONE.width, misses ? stopping : 0);
    const end = geometry.point({ row, column: round - 1, side: 'end' });
    return { at: moved(end, 2 - width / 2), width, height: ARRIVAL_ZONE.height };
  });
}
