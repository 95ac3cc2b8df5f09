import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { escapeXml } from '../../support/text/escape.js';
import { disc } from '../layout/symbols.js';
import { FONT_FAMILY } from '../render/arial.js';
import { elements } from '../render/svg.js';
import { colour, type Palette } from '../render/svg-style.js';

/**
 * An overview of a whole chain, with a row per process and a column per execution. A row's
 * thickness shows the fraction of the process's messages that are not lost. The row is hollow for
 * input 0 and solid for input 1.
 */
export interface ChainStrip {
  readonly model: Model;
  readonly executions: readonly Execution[];
  /** The reader's position, from 0 to 1. */
  readonly place?: number;
  /** The caption, which is also the text for screen readers. */
  readonly words: string;
}

/** How to read a strip. */
export const STRIP_KEY =
  'Each column is one execution. A process’s bar is faint for input 0 and solid for input 1, ' +
  'and thins as its messages are lost.';

/** Why a whole chain is a proof. */
const CONTRADICTION =
  'Every link has a witness, so the decision stays 0. But in the last execution all ' +
  'inputs are 1, so it must be 1.';

const [LEFT, RIGHT] = [48, 28];

/** Renders the strip as a page element. `row` is the row height. */
export function stripSvg(strip: ChainStrip, width: number, row: number): string {
  const viewBox = `0 0 ${width} ${strip.model.n * row + 30}`;
  const frame = { class: 'signs', role: 'img', 'aria-label': strip.words, viewBox };
  return tag('svg', frame, ...shapes(strip, width, row, 'page'));
}

/** Renders the strip as a standalone SVG file with a title. */
export function stripPoster(strip: ChainStrip, title: string): string {
  const size = { width: 1000, height: strip.model.n * 40 + 145 };
  const font = { 'font-family': FONT_FAMILY, 'font-size': 15, fill: colour('ink', 'light') };
  return tag(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', ...size, ...font },
    tag('rect', { ...size, fill: colour('paper', 'light') }),
    tag('g', { 'font-weight': 'bold' }, caption('poster-title', [20 + LEFT, 28], title)),
    tag('g', { transform: 'translate(20 54)' }, ...shapes(strip, 960, 40, 'light')),
    caption('quiet', [20 + LEFT, size.height - 44], CONTRADICTION),
    caption('quiet', [20 + LEFT, size.height - 20], STRIP_KEY),
  );
}

function shapes(
  strip: ChainStrip,
  width: number,
  row: number,
  palette: Palette,
): readonly string[] {
  const { model, executions, place, words } = strip;
  const step = (width - LEFT - RIGHT) / executions.length;
  const [end, base] = [LEFT + step * executions.length, model.n * row + 5];
  const discRadius = Math.min(12, row * 0.47);
  const discSize = { discRadius, labelFont: 1.3 * discRadius };
  const rows = Array.from({ length: model.n }, (_, p) => {
    const y = (p + 0.5) * row;
    const outlines = segments(executions, p).map((indices) => {
      const upper = indices.flatMap((i) =>
        [i, i + 1].map(
          (at): StripPoint => [
            LEFT + at * step,
            y - deliveredShare(model, executions[i]!, p) * row * 0.4,
          ],
        ),
      );
      const lower = upper.map(([x, top]): StripPoint => [x, 2 * y - top]).reverse();
      const value = executions[indices[0]!]!.inputs[p];
      const look = {
        class: value === 1 ? 'voice solid' : 'voice',
        fill: colour(value === 1 ? 'ink' : 'paper', palette),
        stroke: colour('ink', palette),
      };
      return stroke(look, ...upper, ...lower, upper[0]!);
    });
    const inputDisc = (x: number, i: number): string =>
      elements(disc({ x, y }, String(executions.at(i)!.inputs[p]), discSize), 1, palette);
    const ends = inputDisc(LEFT - 14, 0) + inputDisc(end + 14, -1);
    return caption('quiet', [0, y], `p${p}`) + outlines.join('') + ends;
  });
  const x = LEFT + (place ?? 0) * (end - LEFT);
  const held = { class: 'held', stroke: colour('lit', palette), 'stroke-width': 4 };
  return [
    ...rows,
    stroke(held, [LEFT, base], [end, base]),
    place === undefined ? '' : stroke(held, [x, 0], [x, base]),
    caption('quiet', [LEFT, base + 16], words),
  ];
}

/** The indexes of the executions, split into groups wherever p's input changes. */
function segments(executions: readonly Execution[], p: number): readonly (readonly number[])[] {
  const found: number[][] = [];
  for (const [i, { inputs }] of executions.entries()) {
    if (inputs[p] !== executions[i - 1]?.inputs[p]) found.push([]);
    found.at(-1)!.push(i);
  }
  return found;
}

function deliveredShare(
  { n, rounds }: Model,
  { crashes, omissions = [] }: Execution,
  p: number,
): number {
  const all = rounds * (n - 1);
  const crash = crashes.find(({ process }) => process === p);
  const sent = crash ? (crash.round - 1) * (n - 1) + crash.reaches.length : all;
  return (sent - omissions.flatMap((it) => (it.process === p ? it.peers : [])).length) / all;
}

/* SVG helpers for the strip and the handles, which a page styles by CSS class. */

type StripPoint = readonly [x: number, y: number];

export function tag(
  name: string,
  attributes: Readonly<Record<string, string | number>>,
  ...content: readonly string[]
): string {
  const pairs = Object.entries(attributes).map(([key, it]) => ` ${key}="${escapeXml(String(it))}"`);
  return `<${name}${pairs.join('')}>${content.join('')}</${name}>`;
}

function stroke(
  look: Readonly<Record<string, string | number>>,
  ...spots: readonly StripPoint[]
): string {
  const d = spots.map((spot) => spot.map((it) => it.toFixed(1))).join('L');
  return tag('path', { ...look, d: `M${d}` });
}

/** Text centred vertically on the given point. LibreOffice would ignore a `dy` in ems. */
function caption(kind: string, [x, y]: StripPoint, words: string): string {
  return tag('text', { class: kind, x, y: y + 5 }, escapeXml(words));
}
