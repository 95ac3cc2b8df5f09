import type { Point } from '../../draw/figure.js';

/** The space for a picture, in pixels. */
export interface SceneSize {
  readonly width: number;
  readonly height: number;
}

/** A window that is narrower than this has no space for words beside the picture. */
const NARROW = 620;

/** In a round that is wider than this part of the height, the messages are too flat. */
const WIDEST_ROUND = 2;

/** The largest row, value and letter, for a picture of some height. */
function largest(height: number, isNarrow: boolean): Record<'row' | 'radius' | 'font', number> {
  return isNarrow
    ? { row: 64, radius: 12, font: 14 }
    : { row: 0.3 * height, radius: 0.07 * height, font: 0.065 * height };
}

/** Where the parts of a picture stand: processes below each other, time from left to right. */
export class SceneGeometry {
  readonly isNarrow: boolean;
  readonly row: number;
  readonly round: number;
  /** The radius of a value that is proposed or decided. */
  readonly radius: number;
  readonly font: number;
  /** The left end of the picture: it stands in the middle. */
  readonly left: number;
  readonly #top = 34;

  constructor(
    readonly size: SceneSize,
    readonly n: number,
    readonly rounds: number,
  ) {
    this.isNarrow = size.width < NARROW;
    const most = largest(size.height, this.isNarrow);
    this.row = Math.max(30, Math.min(most.row, (size.height - this.#top - 4) / n));
    this.radius = Math.max(11, Math.min(most.radius, this.row * 0.27));
    this.font = Math.max(13, Math.min(most.font, this.row * 0.26));
    const room = size.width - this.#before - this.#after;
    this.round = Math.min(WIDEST_ROUND * size.height, room / rounds);
    this.left = (room - this.round * rounds) / 2;
  }

  /** The name and the input of a process stand before its line. */
  get #before(): number {
    return 2.2 * this.font + 2 * this.radius + 14;
  }

  /** What it decides and what it notices stand after its line. */
  get #after(): number {
    return 2 * this.radius + 16 + (this.isNarrow ? this.font + 4 : 8.8 * this.font);
  }

  get labelFont(): number {
    return this.isNarrow ? 11 : Math.max(11, Math.min(0.042 * this.size.height, this.font));
  }

  get height(): number {
    return this.#top + this.row * this.n + 4;
  }

  y(process: number): number {
    return this.#top + this.row * (process + 0.5);
  }

  /** The beginning of a round; that of the round after the last one is the end. */
  x(round: number): number {
    return this.left + this.#before + this.round * (round - 1);
  }

  /**
   * A process crashes while it sends, and not before. The sign stands where the messages have left
   * the line: else those that arrive look crossed out.
   */
  crash(process: number, round: number): Point {
    const away = (0.42 * this.font + 14) * (this.round / this.row);
    return { x: this.x(round) + Math.min(away, 0.5 * this.round), y: this.y(process) };
  }

  name(process: number): Point {
    return { x: this.left + 2, y: this.y(process) };
  }

  input(process: number): Point {
    return { x: this.x(1) - this.radius - 8, y: this.y(process) };
  }

  decision(process: number): Point {
    return { x: this.x(this.rounds + 1) + this.radius + 10, y: this.y(process) };
  }

  /** Words beside the decision, or in its place. */
  note(process: number, isInstead: boolean): Point {
    const before = isInstead ? 10 : 2 * this.radius + 20;
    return { x: this.x(this.rounds + 1) + before, y: this.y(process) };
  }

  /** The two ends of a message. */
  message(from: number, to: number, round: number): readonly [Point, Point] {
    return [
      { x: this.x(round) + 4, y: this.y(from) },
      { x: this.x(round + 1) - 3, y: this.y(to) },
    ];
  }
}
