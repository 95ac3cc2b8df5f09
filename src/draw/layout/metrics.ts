/** How large a diagram is drawn: `full` for one or two, `compact` for many beside each other. */
export type Size = 'full' | 'compact';

/** The measures of a diagram, in units. */
export interface Metrics {
  /** Whether there is room for things that a reader can do without. */
  readonly isRoomy: boolean;
  readonly font: number;
  /** The font of values, rounds and labels. */
  readonly small: number;
  /** The height of a row, and of a row among many. */
  readonly row: number;
  readonly crowdedRow: number;
  /** Half the height of an initial value and of a decision. */
  readonly pill: number;
  /** The height of the line with the rounds. */
  readonly header: number;
  /** The padding around the diagram and at the end of a column. */
  readonly edge: number;
  readonly pad: number;
  /** How wide a round is for its height, so that its arrows are not too steep; and its limits. */
  readonly roundSlope: number;
  readonly roundMin: number;
  readonly roundMax: number;
  /** The width of an event, and of rounds that are left out. */
  readonly event: number;
  readonly gap: number;
  /** The radius of a computation, and of a crash. */
  readonly dot: number;
  readonly cross: number;
  /** Rows are this many times as high if some message is under way for long. */
  readonly flat: number;
  /** Room right of the lines. */
  readonly tail: number;
  /** The names of processes have subscripts, or are bold. */
  readonly names: 'process' | 'bold';
}

export const METRICS: Readonly<Record<Size, Metrics>> = {
  full: {
    isRoomy: true,
    font: 15,
    small: 12,
    row: 40,
    crowdedRow: 32,
    pill: 10,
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
    flat: 2,
    tail: 0,
    names: 'process',
  },
  compact: {
    isRoomy: false,
    font: 10.5,
    small: 8.5,
    row: 19,
    crowdedRow: 16,
    pill: 6.5,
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
    flat: 2,
    tail: 0,
    names: 'process',
  },
};
