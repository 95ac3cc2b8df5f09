import { flowedRows, padded, stack, textBlock } from '../../../../draw/layout/arrange.js';
import type { Block, Figure, Item, Room } from '../../../../draw/layout/figure.js';
import { box, group, line, text } from '../../../../draw/layout/items.js';
import { pagedWords } from '../../../../draw/layout/paged-words.js';
import { asRows } from '../../../../draw/layout/pages.js';
import { arrow, bar, contradiction, cross } from '../../../../draw/layout/symbols.js';
import { measure } from '../../../../draw/model/label.js';
import { itemAt } from '../../../../support/collections/item-at.js';
import { describePhases, PHASE_KEYS, type PhaseDiagram } from './phase-diagram.js';
import { PhaseGrid, type PhaseSpacing } from './phase-grid.js';
import { ballotRole, phasePanel, splitColumns } from './phase-panels.js';

interface PhaseOptions {
  readonly width?: number | undefined;
  readonly legend: boolean;
}

/** The default width. */
const WIDTH = 1200;

const [MARGIN, FONT, NARROWEST_TEXT] = [10, 14, 520];

/**
 * Draws a ballot-based protocol such as Paxos, with a box for what each server does in each phase.
 * A diagram that is too wide is split into panels below each other.
 */
export function phaseFigure(diagram: PhaseDiagram, { width, legend }: PhaseOptions): Figure {
  const grid = new PhaseGrid(diagram);
  const room = (width ?? WIDTH) - 2 * MARGIN;
  const panels = splitColumns(grid, room).map((it, i) =>
    stack([...(i > 0 ? [CONTINUED] : []), phasePanel(grid, it)], 8, 'left'),
  );
  const body = stack(asRows(panels), 8, 'left');
  const textWidth = Math.max(body.width, Math.min(room, NARROWEST_TEXT));
  const all = stack([body, ...remarks(diagram, textWidth, legend)], 10, 'centre');
  return framed(diagram, padded(all, MARGIN));
}

/**
 * Slides that add one column at a time. A diagram that is too wide continues on a fresh slide. The
 * legend and the caption go below the diagram if there is room, and otherwise follow in parts
 * below the finished diagram.
 */
export function phaseSlides(diagram: PhaseDiagram, room: Room, legend: boolean): readonly Figure[] {
  const grid = new PhaseGrid(diagram, SLIDE_SPACING);
  const width = SLIDE_FACTOR * room.width - 2 * SLIDE_MARGIN;
  const split = splitColumns(grid, width);
  // Panels have the same size, so that the lanes do not move from one to the next.
  const panels = split.map((it) => phasePanel(grid, it));
  const height = Math.max(...panels.map((it) => it.height));
  const slide = (blocks: readonly Block[]): Figure =>
    framed(diagram, padded(stack(blocks, SLIDE_GAP, 'centre'), SLIDE_MARGIN));
  const all = remarks(diagram, width, legend);
  const empty: Block = { width, height, items: [] };
  const below = all.filter(
    (_, i) => slide([empty, ...all.slice(0, i + 1)]).height <= SLIDE_FACTOR * room.height,
  );
  const steps = split.flatMap((columns) =>
    Array.from({ length: Math.max(1, columns.end - columns.first) }, (_, i) => {
      const panel = phasePanel(grid, columns, columns.first + i + 1);
      const items = [group(panel.items, { x: 0, y: height - panel.height })];
      return { width: Math.max(width, panel.width), height, items };
    }),
  );
  const slides = steps.map((step) => slide([step, ...below]));
  if (below.length === all.length) {
    return slides;
  }

  const free = SLIDE_FACTOR * room.height - slide([empty]).height - SLIDE_GAP;
  const keys = remarks({ ...diagram, caption: undefined }, width, legend).slice(below.length);
  const words = pagedWords(diagram.caption ?? '', free, (part) =>
    textBlock(part, width, FONT, 'caption'),
  );
  return [...slides, ...[...keys, ...words].map((part) => slide([itemAt(steps, -1), part]))];
}

/** A figure this much larger than a slide still has 8-point text once it is scaled to fit. */
const SLIDE_FACTOR = 1.3;
const SLIDE_SPACING: PhaseSpacing = { line: 16, channel: 22, pitch: 44 };
const [SLIDE_MARGIN, SLIDE_GAP] = [2, 4];

const CONTINUED: Block = {
  width: 0,
  height: 2 * FONT,
  items: [text({ x: 0, y: 1.5 * FONT }, 'start', 'continued', FONT - 1, 'note')],
};

function framed(diagram: PhaseDiagram, content: Block): Figure {
  return {
    title: diagram.title,
    get description() {
      return describePhases(diagram);
    },
    stroke: 1,
    ...content,
  };
}

function remarks(diagram: PhaseDiagram, width: number, legend: boolean): readonly Block[] {
  const keys = legend ? flowedRows(legendKeys(diagram), width, FONT / 2) : [];
  return [
    ...(keys.length > 0 ? [stack(keys, 2, 'centre')] : []),
    ...(diagram.caption ? [textBlock(diagram.caption, width, FONT + 1, 'caption')] : []),
  ];
}

const [LEFT, MIDDLE, RIGHT] = [
  { x: 0, y: 10 },
  { x: 13, y: 10 },
  { x: 26, y: 10 },
];

/** With more ballots than this, colours repeat, and only the boxes name the ballots. */
const MAX_BALLOTS = 6;

/** A key for each symbol that the diagram uses. */
function legendKeys({ ballots, steps, messages }: PhaseDiagram): readonly Block[] {
  const used = [...ballots.keys()].filter((i) => steps.some(({ ballot }) => ballot === i));
  const has = (kind: string): boolean =>
    steps.some((it) => it.kind === kind) || messages.some((it) => it.fate === kind);
  const adopting = messages.some((it) => it.fate === 'received' && it.isMarked)
    ? arrow(LEFT, RIGHT, 'changed')
    : box(MIDDLE, 22, 12, 3, 'marker');
  const keys = [
    ...(used.length > MAX_BALLOTS ? [] : used).map((i) =>
      key(`ballot ${ballots[i]} (@${ballots[i]})`, box(MIDDLE, 22, 14, 3, ballotRole(i))),
    ),
    steps.some(({ details }) => details.some((it) => it.isMarked)) &&
      key(PHASE_KEYS.marked, adopting),
    has('arrival') && key(PHASE_KEYS.arrival, arrow(LEFT, RIGHT, 'muted')),
    has('lost') && key('lost', line(LEFT, RIGHT, 'lost'), bar(RIGHT, 6)),
    has('in transit') && key('in transit', arrow(LEFT, RIGHT, 'muted', 'more')),
    has('crash') && key('crash', cross(MIDDLE, 5)),
    steps.some((it) => it.violates) &&
      key(PHASE_KEYS.violation, contradiction({ at: MIDDLE, width: 22, height: 14 })),
    used.length > MAX_BALLOTS && key(PHASE_KEYS.ballot),
  ];
  return keys.filter((it) => it !== false);
}

function key(words: string, ...items: readonly Item[]): Block {
  const x = items.length > 0 ? RIGHT.x + 6 : 0;
  const label = text({ x, y: MIDDLE.y }, 'start', words, FONT, 'note');
  return { width: x + measure(words, FONT), height: 2 * MIDDLE.y, items: [...items, label] };
}
