import type { Arrow, Diagram } from '../../../model/diagram.js';
import type { Spot } from '../../../model/grid.js';
import type { CentredBox, Point } from '../../figure.js';
import type { Metrics } from '../metrics.js';

/**
 * How a diagram places its columns, routes its messages and breaks into panels. That depends on
 * what the columns stand for, so `axisOf` chooses one of four axes.
 */
export interface TimeAxis {
  /** Positions the columns, the first of which begins at `left`. */
  placeColumns(diagram: Diagram, metrics: Metrics, left: number, rowHeight: number): PlacedColumns;
  /** Whether narrower columns may keep a long run in one panel. */
  readonly canNarrow: boolean;

  /** Whether a step that has a text is a box on its line, around which messages bend. */
  readonly hasBoxes: boolean;
  /** Returns the height of the highest box, or 0 if there is none. */
  boxHeight(diagram: Diagram, metrics: Metrics): number;
  minRowHeight(diagram: Diagram, metrics: Metrics): number;
  /** Returns the points at which a message changes its direction. */
  bends(positions: PanelPositions, arrow: Arrow): readonly Point[];

  /** Returns the cost of starting a panel at each column, given the messages that this cuts. */
  breakCosts(diagram: Diagram, inTransit: readonly number[]): readonly number[];
  /** Returns the straight part of a message that a panel's edge would cut. */
  cutSegment(arrow: Arrow): Arrow;
  /** Makes a panel's rows high enough for the letters of its cut messages. */
  withRoomForLetters(panel: Diagram, metrics: Metrics): Metrics;
}

/** The horizontal positions in one panel. */
export interface PlacedColumns {
  /** Where each column begins, and where the last one ends. */
  readonly edges: readonly number[];
  /** The room that the texts of the last column need to its right. */
  readonly overhang: number;
  /** Returns where the events of a column happen. */
  middleOf(column: number): number;
  /** Returns how far to the right of its spot a crash is drawn. */
  crashOffset(at: Spot): number;
  /** Returns the bar that stops the messages that are lost on their way to a spot. */
  lossBar(to: Spot): LossBar;
}

/** A short vertical stroke across the receiver's line. */
export interface LossBar {
  readonly x: number;
  /** Half its length. */
  readonly radius: number;
}

/** What a message's route needs of a `Geometry`. */
export interface PanelPositions {
  readonly metrics: Metrics;
  y(row: number): number;
  point(spot: Spot): Point;
  tip(arrow: Arrow): Point;
  boxesIn(row: number): readonly CentredBox[];
}

/** Returns an axis whose steps are small symbols, so that nothing is in the way of a message. */
export function axisWithoutBoxes(placeColumns: TimeAxis['placeColumns']): TimeAxis {
  return {
    placeColumns,
    canNarrow: true,
    hasBoxes: false,
    boxHeight: () => 0,
    minRowHeight: () => 0,
    bends: () => [],
    breakCosts: (_, inTransit) => inTransit,
    cutSegment: (arrow) => arrow,
    withRoomForLetters: (_, metrics) => metrics,
  };
}
