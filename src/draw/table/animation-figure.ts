import type { AnimatedFigure, TimedLayer } from '../layout/animated-figure.js';
import { space, stack } from '../layout/arrange.js';
import type { Block, Point } from '../layout/figure.js';
import { box, group, text } from '../layout/items.js';
import { disc, dot } from '../layout/symbols.js';
import { titleBlock } from '../layout/title.js';
import { measure } from '../model/label.js';
import type { ChainAnimation } from './animation-scenes.js';
import { rowBlocks } from './row-blocks.js';
import { sentenceOf } from './table.js';
import { tableGrid, USUAL } from './table-grid.js';
import { legendBlocks } from './table-legend.js';
import { paragraph } from './table-prose.js';
import { wrapRows } from './wrap-rows.js';

const [MARGIN, GAP] = [16, 8];
const STYLE = {
  width: 640,
  zoom: 1.5,
  spacing: { ...USUAL, row: 28, extraRow: 0 },
  fill: { cells: 2, width: 640 },
};
/** The radius and font size of the decisions in the row below the diagrams. */
const DISC = { discRadius: 9, labelFont: 11 };

/** Lays out each scene above its caption, the decisions along the chain, and the legend. */
export function layOutAnimation(animation: ChainAnimation, hasLegend = true): AnimatedFigure {
  const { title, description, scenes } = animation;
  const rows = scenes.map((it) => it.row);
  const grids = rows.map((row) => tableGrid([row], STYLE));
  const bare = rows.map((row) => ({ ...row, label: undefined, remark: undefined }));
  const pairs = wrapRows(bare, 2).flatMap((row, i) =>
    rowBlocks(row, { grid: grids[i]!, cache: new Map(), hasRoundNumbers: true }),
  );
  const width = Math.max(STYLE.width, ...pairs.map((it) => it.width));
  const prose = { ...grids[0]!, width };
  const words = rows.map((row) => stack(paragraph(row.remark, prose), 0, 'left'));
  const heading = animation.showsTitle ? titleBlock(title, width) : space(0);
  const top = MARGIN + heading.height;
  const wordsTop = top + GAP + Math.max(...pairs.map((it) => it.height));
  const trackTop = wordsTop + Math.max(...words.map((it) => it.height)) + GAP;
  const track = trackOf(animation, width, trackTop);
  const notes = paragraph(animation.notes.map(sentenceOf).join(' '), prose, 'note');
  const legend = stack([...legendBlocks(rows, prose, hasLegend), ...notes], 0, 'centre');
  const centred = (it: Block, y: number) =>
    group(it.items, { x: MARGIN + (width - it.width) / 2, y });
  const layers = scenes.flatMap(({ shown }, from): TimedLayer[] => {
    const slide = scenes[from - 1]?.shown[1] === shown[0] ? grids[from]!.pitch : undefined;
    return [
      { items: [centred(pairs[from]!, top)], from, to: from + 1, slide },
      { items: [centred(words[from]!, wordsTop), ...track.cursor(shown)], from, to: from + 1 },
    ];
  });
  return {
    title,
    description,
    stroke: 1,
    width: width + 2 * MARGIN,
    height: track.bottom + GAP + legend.height + MARGIN,
    items: [
      ...(heading.height > 0 ? [centred(heading, MARGIN)] : []),
      centred(legend, track.bottom + GAP),
    ],
    seconds: scenes.map((it) => it.seconds),
    layers: [...layers, ...track.layers],
  };
}

/** One dot per execution, which turns into its decision once the argument reaches it. */
function trackOf({ scenes, decisions }: ChainAnimation, width: number, top: number) {
  const values = decisions.flatMap((it) => (it ? [it.value, it.required ?? ''] : []));
  const wide = Math.max(
    2 * DISC.discRadius,
    ...values.map((it) => measure(it, DISC.labelFont) + DISC.discRadius),
  );
  const word = decisions.some(Boolean) ? 'decision' : 'execution';
  const label = scenes.every(({ row }) => row.isWordless) ? '' : word;
  const [indent, high] = [measure(label, DISC.labelFont) + GAP, 3.4 * DISC.discRadius];
  const pitch = wide + 10;
  const perRow = Math.min(decisions.length, Math.floor((width - indent) / pitch));
  const left = MARGIN + (width - perRow * pitch + indent) / 2;
  const at = (i: number): Point => ({
    x: left + ((i % perRow) + 0.5) * pitch,
    y: top + (Math.floor(i / perRow) + 0.5) * high,
  });
  const discAt = (i: number, value: string) =>
    group(disc({ x: 0, y: 0 }, value, DISC, 'plain', wide), at(i));
  const to = scenes.length;
  const dots = decisions.map((_, i) => dot(at(i), 2, 'muted'));
  const name = text({ x: left - GAP, y: at(0).y }, 'end', label, DISC.labelFont, 'note');
  const filled = decisions.flatMap((it, i): TimedLayer[] => {
    if (it === undefined) return [];
    const from = scenes.findIndex(({ reached }) => reached >= i);
    if (it.required === undefined) return [{ items: [discAt(i, it.value)], from, to }];
    const words = wide > 2 * DISC.discRadius ? '≠' : `${it.value}≠${it.required}`;
    const clash = [
      box(at(i), pitch + 2, 2.6 * DISC.discRadius, 4, 'change'),
      text(at(i), 'middle', words, DISC.labelFont, 'name'),
    ];
    const goal = { items: [discAt(i, it.required)], from: 0, to: from };
    return [...(from > 0 ? [goal] : []), { items: clash, from, to }];
  });
  return {
    bottom: at(decisions.length - 1).y + high / 2,
    layers: [{ items: [name, ...dots], from: 0, to }, ...filled],
    cursor: (shown: readonly number[]) =>
      shown.map((i) => box(at(i), pitch, 3 * DISC.discRadius, 4, 'witness')),
  };
}
