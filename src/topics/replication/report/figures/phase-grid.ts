import type { CentredBox, Point } from '../../../../draw/layout/figure.js';
import { along } from '../../../../draw/layout/plane.js';
import { measure } from '../../../../draw/model/label.js';
import { groupBy } from '../../../../support/collections/groups.js';
import type { PhaseDiagram, PhaseMessage, PhaseStep } from './phase-diagram.js';

/** The font size in a box. */
export const BOX_FONT = 14;

/** The vertical distances in a phase diagram. */
export interface PhaseSpacing {
  /** The height of a line in a box. */
  readonly line: number;
  /** The space between two lanes' boxes. */
  readonly channel: number;
  /** The minimum distance between lanes. */
  readonly pitch: number;
}

const ROOMY: PhaseSpacing = { line: 19, channel: 32, pitch: 62 };

/** The space after a column if messages leave or arrive there, and if none do. */
const [BUSY_GAP, IDLE_GAP] = [38, 16];

/** How far a message stays from a box that it passes, and from another message. */
const [CLEARANCE, SPREAD] = [8, 5];

/**
 * The coordinates of a phase diagram before it is split into panels. Each server has a horizontal
 * lane, with a box for what it does in each phase of a ballot. The boxes in a column are equally
 * wide, so a message between adjacent columns cannot meet a box.
 */
export class PhaseGrid {
  /** Where each column begins and ends. */
  readonly columns: readonly { readonly left: number; readonly right: number }[];
  readonly width: number;
  readonly height: number;
  /** The path of each message, from left to right. */
  readonly paths: readonly (readonly Point[])[];
  readonly #top: number;
  readonly #pitch: number;
  readonly #byColumn: ReadonlyMap<number, readonly PhaseStep[]>;
  /** The number of messages that have been routed past each side of each box. */
  readonly #passing = new Map<string, number>();

  constructor(
    readonly diagram: PhaseDiagram,
    readonly spacing = ROOMY,
  ) {
    const { lanes, steps, messages } = diagram;
    const heights = lanes.map(() => spacing.line);
    for (const it of steps) heights[it.lane] = Math.max(heights[it.lane]!, this.#heightOf(it));
    const distances = heights.slice(1).map((it, i) => (it + heights[i]!) / 2 + spacing.channel);
    this.#pitch = Math.max(spacing.pitch, ...distances);
    this.#top = heights[0]! / 2 + CLEARANCE;
    this.height = this.y(lanes.length - 1) + heights.at(-1)! / 2 + CLEARANCE;
    this.#byColumn = groupBy(steps, ({ column }) => column);
    const busy = new Set(messages.map(({ from }) => steps[from]!.column));
    for (const it of messages) if (it.fate === 'received') busy.add(steps[it.to]!.column - 1);
    let left = IDLE_GAP;
    this.columns = Array.from({ length: this.#byColumn.size }, (_, i) => {
      const column = { left, right: left + Math.max(...this.#byColumn.get(i)!.map(widthOf)) };
      left = column.right + (busy.has(i) ? BUSY_GAP : IDLE_GAP);
      return column;
    });
    this.width = left;
    this.paths = messages.map((it) => this.#path(it));
  }

  y(lane: number): number {
    return this.#top + lane * this.#pitch;
  }

  /** The area of a step. A step without a box is at the left edge of its column. */
  box(step: PhaseStep): CentredBox {
    const { left, right } = this.columns[step.column]!;
    const width = hasBox(step) ? right - left : widthOf(step);
    return {
      at: { x: left + width / 2, y: this.y(step.lane) },
      width,
      height: this.#heightOf(step),
    };
  }

  #heightOf(step: PhaseStep): number {
    return hasBox(step) ? (step.details.length + 1) * this.spacing.line + 8 : 12;
  }

  /** A message that does not arrive ends in the gap after its sender's column. */
  #path(message: PhaseMessage): readonly Point[] {
    const sender = this.diagram.steps[message.from]!;
    const { right } = this.columns[sender.column]!;
    if (message.fate !== 'received') {
      const from = { x: right, y: this.#port(sender, message.lane) };
      const short =
        message.fate === 'lost' ? 0 : Math.sign(message.lane - sender.lane) * this.spacing.line;
      return [from, { x: right + 0.75 * BUSY_GAP, y: this.y(message.lane) - short }];
    }
    const receiver = this.diagram.steps[message.to]!;
    const from = { x: right, y: this.#port(sender, receiver.lane) };
    const to = hasBox(receiver)
      ? { x: this.columns[receiver.column]!.left - 2, y: this.#port(receiver, sender.lane) }
      : this.box(receiver).at;
    return [from, ...this.#bends(from, to, sender.column + 1, receiver.column, receiver.lane), to];
  }

  /** The height at which a message to or from another lane meets a box. */
  #port(step: PhaseStep, other: number): number {
    const farthest = Math.max(step.lane, this.diagram.lanes.length - 1 - step.lane);
    const spacing = Math.min(10, (this.#heightOf(step) / 2 - 6) / farthest);
    return this.y(step.lane) + spacing * (other - step.lane);
  }

  /** The points at which a message bends to pass the boxes from column `first` until `end`. */
  #bends(from: Point, to: Point, first: number, end: number, receiver: number): readonly Point[] {
    const heightAt = (x: number): number => along(from, to, (x - from.x) / (to.x - from.x)).y;
    for (let column = first; column < end; column++) {
      const { left, right } = this.columns[column]!;
      const [a, b] = [heightAt(left), heightAt(right)];
      const obstacle = this.#byColumn.get(column)!.find((step) => {
        const distance = Math.abs(this.y(step.lane) - (a + b) / 2) - Math.abs(a - b) / 2;
        return step.kind !== 'arrival' && distance < this.#heightOf(step) / 2 + CLEARANCE / 2;
      });
      if (obstacle === undefined) continue;
      // The message passes on its receiver's side, and stays off the receiver's line until the end.
      const side = Math.sign(receiver - obstacle.lane || from.y - this.y(receiver));
      const y = this.#beside(obstacle, side);
      const entry = { x: left, y };
      const exit = { x: right, y };
      const before = this.#bends(from, entry, first, column, receiver);
      return [...before, entry, exit, ...this.#bends(exit, to, column + 1, end, receiver)];
    }
    return [];
  }

  /** A free height below (`side` is 1) or above (−1) a box. */
  #beside(step: PhaseStep, side: number): number {
    const key = `${step.column} ${step.lane} ${side}`;
    const earlier = this.#passing.get(key) ?? 0;
    this.#passing.set(key, earlier + 1);
    return (
      this.y(step.lane) + side * (this.#heightOf(step) / 2 + CLEARANCE + SPREAD * (earlier % 4))
    );
  }
}

export function hasBox({ kind }: PhaseStep): boolean {
  return kind === 'box' || kind === 'recovery';
}

/** `measure` is generous for lower-case words, so it includes the padding. */
function widthOf(step: PhaseStep): number {
  if (!hasBox(step)) return 12;
  const details = step.details.map(
    (it) => 0.92 * measure(it.text, BOX_FONT) + (it.isMarked ? 12 : 4),
  );
  return Math.max(measure(step.heading, BOX_FONT) + 6, ...details) + 2;
}
