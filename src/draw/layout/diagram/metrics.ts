/** The diagram size: `full` for one or two diagrams, `compact` for many side by side. */
export type Size = 'full' | 'compact';

/** The dimensions of a diagram, in pixels at 96 dpi. */
export interface Metrics {
  /** Whether there is room for optional details. */
  readonly isRoomy: boolean;
  readonly font: number;
  /** The font size for values, rounds and labels. 9.4 is just over 7 points. */
  readonly labelFont: number;
  /** The distance between the lines of two processes. */
  readonly row: number;
  /** The same distance if there are many processes. */
  readonly crowdedRow: number;
  /** The radius of the disc around an input or a decision. */
  readonly discRadius: number;
  /** The minimum width of the disc around an input, if it is not a circle. */
  readonly valueMin?: number;
  /** The height of the header with the round numbers, or 0 for none. */
  readonly header: number;
  /** The padding around the diagram. */
  readonly edge: number;
  /** The padding along a line, before the first column and after the last. */
  readonly pad: number;
  /** A round's width-to-height ratio, which keeps arrows from being too steep, and width limits. */
  readonly roundSlope: number;
  readonly roundMin: number;
  readonly roundMax: number;
  /** The width of an event's column. */
  readonly event: number;
  /** The width of a column that stands for omitted rounds. */
  readonly gap: number;
  /** The radius of a computation's dot. */
  readonly dot: number;
  /** The radius of a crash's cross. */
  readonly cross: number;
  /** The factor by which rows grow if some message is in transit for many columns. */
  readonly rowGrowth: number;
  /** Whether to draw the frame of a cell, outside a table. */
  readonly hasFrame?: boolean;
  /** The space to the right of the lines. */
  readonly tail: number;
  /** Whether process names have subscripts or are bold. */
  readonly names: 'process' | 'bold';
}

/** The `rowGrowth` of rows that have been stretched to fill a room, and must keep their height. */
export const FIXED_HEIGHT = 1;

export const METRICS: Readonly<Record<Size, Metrics>> = {
  full: {
    isRoomy: true,
    font: 15,
    labelFont: 12,
    row: 40,
    crowdedRow: 32,
    discRadius: 10,
    header: 22,
    edge: 8,
    pad: 14,
    roundSlope: 0.8,
    roundMin: 120,
    roundMax: 230,
    event: 40,
    gap: 44,
    dot: 3,
    cross: 5,
    rowGrowth: 2,
    tail: 0,
    names: 'process',
  },
  compact: {
    isRoomy: false,
    font: 10.5,
    labelFont: 9.4,
    row: 19,
    crowdedRow: 16,
    discRadius: 6.5,
    header: 14,
    edge: 4,
    pad: 7,
    roundSlope: 0.8,
    roundMin: 50,
    roundMax: 110,
    event: 20,
    gap: 24,
    dot: 1.7,
    cross: 3.2,
    rowGrowth: 2,
    tail: 0,
    names: 'process',
  },
};
