import { isFault, OMISSION_SIGNS } from '../../../../model/failures/omissions.js';
import { groupBy } from '../../../../support/collections/groups.js';
import type { Arrow, Diagram, Row } from '../../../model/diagram.js';
import { measure } from '../../../model/label.js';
import type { CentredBox, Item, Role } from '../../figure.js';
import { box, text } from '../../items.js';
import { isBoxed } from '../axes/axis-of.js';
import { isCrossed, overlap, type Segment } from '../crossing.js';
import type { Geometry } from '../geometry.js';
import { numberPlaces } from './rollback-marks.js';

/** An arrow's label: its name, or its letter at an end that continues in another panel. */
interface LabelContent extends Label {
  readonly content: string;
  readonly hidden: boolean | undefined;
}

/**
 * The message labels in a panel, which is one of the parts into which a wide diagram is split. A
 * message that continues in another panel also gets a letter, which is the same in both. An arrow's
 * `cut` names its end that is in the other panel, and `violation` is set in a counterexample.
 *
 * The letters are placed first. The names then avoid them, as well as the arrowheads.
 */
export function arrowLabels(geometry: Geometry): readonly Item[] {
  const { rows, arrows, marks, violation } = geometry.diagram;
  const repeats = violation ? repeatedLabels(geometry.diagram) : undefined;
  const contents = arrows.map(
    (it) => (repeats?.has(it) ? undefined : it.label) ?? omissionSymbol(it, rows),
  );
  if (arrows.every(({ cut }, i) => contents[i] === undefined && cut === undefined)) return [];
  const { labelFont, dot, cross } = geometry.metrics;
  const height = 1.1 * labelFont;
  const segments = arrows.map((arrow) => {
    return { from: geometry.point(arrow.from), to: geometry.tip(arrow) };
  });
  const letters = arrows.flatMap(
    ({ letter: content = '', cut, hidden }, i): readonly LabelContent[] => {
      if (cut === undefined) return [];
      const width = Math.max(height, measure(content, labelFont) + labelFont / 2);
      return [{ arrow: segments[i]!, content, hidden, near: cut, width, height }];
    },
  );
  const names = arrows.flatMap((it, i): readonly LabelContent[] => {
    const [content, { cut, hidden, from, tampered }] = [contents[i], it];
    if (content === undefined || cut === 'from') return [];
    const name = {
      arrow: segments[i]!,
      content,
      hidden,
      width: measure(content, labelFont),
      height,
    };
    const isFramed = rows[from.row]?.isByzantine || (violation !== undefined && isOnPath(it));
    if (it.label !== undefined && !isFramed) return [name];
    const frame = tampered ? 'change' : 'value';
    return [{ ...name, frame, width: name.width + 0.7 * labelFont, height: 1.3 * labelFont }];
  });
  const lines = rows.map((_, row) => geometry.y(row));
  const decisions = marks.filter((it) => it.kind === 'decide' && !isBoxed(geometry.diagram, it));
  const boxes = [
    ...geometry.sideAreas(),
    ...decisions.map((mark) => geometry.decision(mark)),
    ...rows.flatMap((_, row) => geometry.boxesIn(row)),
    ...numberPlaces(geometry),
  ];
  const letterPlaces = placeLabels(letters, { boxes, lines, arrows: segments });
  // At the end of a round, thick arrowheads from all directions meet in one point.
  const heads = segments.map(({ to }, i) =>
    arrows[i]!.to.side === 'end'
      ? { at: to, width: 10 * dot, height: 8 * dot }
      : { at: to, width: 3 * dot, height: 4 * dot },
  );
  const crashes = marks.flatMap(({ kind, at }) =>
    violation && kind === 'crash'
      ? { at: geometry.crash(at), width: 3 * cross, height: 3 * cross }
      : [],
  );
  const taken = [...boxes, ...letterPlaces, ...heads, ...crashes];
  const marked = segments.filter(
    (_, i) => violation && (arrows[i]!.emphasis !== 'muted' || isOnPath(arrows[i]!)),
  );
  const namePlaces = placeLabels(names, { boxes: taken, lines, arrows: segments, marked });
  return [
    ...letters.flatMap((it, i) => labelItems(it, letterPlaces[i]!, labelFont)),
    ...names.flatMap((it, i) => labelItems(it, namePlaces[i]!, labelFont)),
  ];
}

/** Whether a counterexample marks this message as part of the path that leads to the violation. */
function isOnPath({ changed, emphasis }: Arrow): boolean {
  return changed || emphasis === 'lit';
}

/** The copies of a broadcast on the path, apart from its shortest arrow, which has the label. */
function repeatedLabels({ arrows, rows }: Diagram): ReadonlySet<Arrow> {
  const labelled = arrows.filter((it) => isOnPath(it) && !rows[it.from.row]?.isByzantine);
  const span = ({ from, to }: Arrow): number => Math.abs(from.row - to.row);
  const broadcasts = groupBy(labelled, ({ from, label }) => `${from.row} ${from.column} ${label}`);
  return new Set(
    [...broadcasts.values()].flatMap((all) => all.toSorted((a, b) => span(a) - span(b)).slice(1)),
  );
}

/**
 * The symbol for a send or receive omission. A lost message needs one only if either its sender or
 * its receiver could have caused the loss.
 */
function omissionSymbol({ from, to, fate, omitted }: Arrow, rows: readonly Row[]) {
  if (fate !== 'lost' || !isFault(omitted)) return undefined;
  const [sender, receiver] = [rows[from.row], rows[to.row]];
  const isCrashing = typeof sender?.crash === 'object' && sender.crash.column === from.column;
  const isUnclear =
    (isCrashing || sender?.omits?.kinds.includes('send')) &&
    receiver?.omits?.kinds.includes('receive');
  return isUnclear ? OMISSION_SIGNS[omitted] : undefined;
}

/** A single letter is circled, and a longer name hides the lines underneath it. */
function labelItems(
  { content, hidden, near, frame = 'paper' }: LabelContent,
  { at, width, height }: CentredBox,
  size: number,
): readonly Item[] {
  if (hidden) return [];
  return near === undefined
    ? [box(at, width, height, 2, frame), text(at, 'middle', content, size, 'label')]
    : [
        box(at, width, height, height / 2, 'value', 'muted'),
        text(at, 'middle', content, size, 'value'),
      ];
}

/** A label attached to an arrow. */
export interface Label {
  readonly arrow: Segment;
  readonly width: number;
  readonly height: number;
  /** The end to place the label near, or undefined for the middle. */
  readonly near?: 'from' | 'to' | undefined;
  /** The style of a frame. A framed label sits on its arrow, close to the receiver. */
  readonly frame?: Role;
}

/** What labels should not cover. */
export interface Obstacles {
  readonly boxes: readonly CentredBox[];
  /** The y coordinates of horizontal lines. */
  readonly lines: readonly number[];
  readonly arrows: readonly Segment[];
  /** The arrows that stand out, which even a framed label avoids. */
  readonly marked?: readonly Segment[];
}

/** Candidate label positions, as fractions of the arrow's length. */
const LABEL_FRACTIONS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18];
/** The same for a framed label, from the receiver's end (1) back to 0.2. */
const TOWARDS_SENDER = Array.from({ length: 17 }, (_, i) => 1 - 0.05 * i);

/**
 * The maximum fraction of an arrow that its label may hide. Also the maximum label height, relative
 * to the arrow's length.
 */
const MAX_HIDDEN = 0.25;

/** The penalties for covering a box or another label, a process line, and another arrow. */
const [BOX_COST, LINE_COST, ARROW_COST] = [100, 10, 1];

/**
 * Places each label on or next to its arrow, where it covers as little as possible. Ties go to the
 * position closest to the preferred one.
 */
export function placeLabels(
  labels: readonly Label[],
  { boxes, lines, arrows, marked = [] }: Obstacles,
): readonly CentredBox[] {
  const taken: CentredBox[] = [...boxes];
  // Two labels that almost touch look like a pile, and each could belong to the other's arrow.
  const isNextToLabel = ({ at, width, height }: CentredBox): boolean =>
    taken
      .slice(boxes.length)
      .some((other) => overlap({ at, width: width + 3 * height, height: 2 * height }, other));
  return labels.map((label) => {
    const others = (label.frame ? marked : arrows).filter((arrow) => arrow !== label.arrow);
    const costOf = (place: CentredBox): number =>
      BOX_COST * taken.filter((other) => overlap(place, other)).length +
      LINE_COST * lines.filter((y) => Math.abs(y - place.at.y) <= place.height / 2).length +
      ARROW_COST * others.filter((arrow) => isCrossed(place, arrow)).length +
      ARROW_COST * Number(marked.length > 0 && isNextToLabel(place));
    let [best, bestCost] = [undefined as CentredBox | undefined, Number.POSITIVE_INFINITY];
    for (const place of candidatesFor(label)) {
      const cost = costOf(place);
      if (cost < bestCost) [best, bestCost] = [place, cost];
      if (cost === 0) break;
    }
    taken.push(best!);
    return best!;
  });
}

/**
 * The possible places for a label, best first. A framed label, or one near an end, always goes on
 * the arrow. So do other labels if enough of the arrow stays visible; otherwise they go next to it,
 * or as a last resort on the far side of the sender's line.
 */
function* candidatesFor({ arrow, width, height, near, frame }: Label): Generator<CentredBox> {
  const { from, to } = arrow;
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  // How far the label's centre must be from the arrow to leave 2 pixels between them.
  const clearance = (Math.abs(dy) * width + Math.abs(dx) * height) / length / 2 + 2;
  // `fraction` runs along the arrow, and `side` across it: 0 is on it, and ±1 is just clear of it.
  const placeAt = (fraction: number, side: number): CentredBox => {
    const x = from.x + dx * fraction + (side * clearance * dy) / length;
    const y = from.y + dy * fraction - (side * clearance * dx) / length;
    return { at: { x, y }, width, height };
  };
  // A framed label leaves the arrowhead visible.
  const maxFraction = Math.max(0.5, 1 - (width / 2 + 1.5 * height) / length);
  if (frame) return yield* TOWARDS_SENDER.map((fraction) => placeAt(fraction * maxFraction, 0));
  const coveredFraction = Math.min(width / Math.abs(dx), height / Math.abs(dy));
  const isLong = Math.max(coveredFraction, height / length) <= MAX_HIDDEN;
  const fractions = near === undefined ? LABEL_FRACTIONS : fractionsFrom(near, width / length);
  if (isLong || near !== undefined) yield* fractions.map((fraction) => placeAt(fraction, 0));
  if (near !== undefined) return;
  const sides = isLong ? [0.5, -0.5, 1, -1] : [1, -1];
  const places = LABEL_FRACTIONS.flatMap((fraction) =>
    sides.map((side) => placeAt(fraction, side)),
  );
  // Keeps the places whose height is between those of the arrow's ends.
  yield* places.filter(({ at }) => (at.y - from.y) * (at.y - to.y) <= 0);
  const offsetY = Math.sign(dy) * (height / 2 + 3);
  yield { at: { x: from.x, y: from.y - offsetY }, width, height };
}

/**
 * Positions from one end of an arrow to the other, in steps of half a label. `width` is the label's
 * width as a fraction of the arrow's length.
 */
function fractionsFrom(end: 'from' | 'to', width: number): readonly number[] {
  const fractions = Array.from({ length: Math.ceil(2 / width) }, (_, i) => (i * width) / 2);
  return end === 'from' ? fractions : fractions.map((fraction) => 1 - fraction);
}
