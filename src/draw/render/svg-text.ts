import { escapeXml } from '../../support/text/escape.js';
import type { Point, TextItem } from '../layout/figure.js';
import { decimal } from '../layout/plane.js';
import { scriptWidth } from '../model/label.js';
import { type LabelPart, labelParts, plainLabel } from '../model/label-parts.js';
import { arialWidth } from './arial.js';
import { leadingSign, SIGN_WIDTH, signOutline } from './relation-sign.js';

/** The share of a text's width that is left of its anchor. */
const LEFT_OF_ANCHOR = { start: 0, middle: 0.5, end: 1 };

/**
 * Renders a text with the style attributes `look`. Programs disagree on how to anchor several
 * spans, so if the font is known to be Arial, such a text is placed by its start. They also centre
 * text differently, so the baseline is a third of the font size below the middle.
 */
export function textElement(item: TextItem, look: string, at: Point, font: SvgFont): string {
  const { size, anchor, text, role } = item;
  const parts: readonly LabelPart[] =
    role === 'bold' ? [{ kind: 'plain', text: plainLabel(text) }] : labelParts(text);
  const relation = role === 'relation' ? leadingSign(parts) : undefined;
  const zoom = font === 'arial' && hasSymbolAfterWords(parts) ? ZOOM : 1;
  const { markup, width: relativeWidth } = spans(relation?.rest ?? parts, zoom * size);
  const width = relativeWidth * size;
  const transform = zoom === 1 ? '' : ` transform="scale(${1 / zoom})"`;
  const element = (x: number, anchoring: string) =>
    `<text ${look} x="${decimal(zoom * x)}" y="${decimal(zoom * (at.y + size * 0.34))}" ` +
    `font-size="${decimal(zoom * size)}"${transform}${anchoring}>${markup}</text>`;
  const startOf = (whole: number) => at.x - LEFT_OF_ANCHOR[anchor] * whole;
  if (relation) {
    const x = startOf(SIGN_WIDTH * size + width);
    const sign = `<path ${look} d="${signOutline(relation.sign, { x, y: at.y }, size)}"/>`;
    return markup === '' ? sign : sign + element(x + SIGN_WIDTH * size, '');
  }
  const hasSpans = markup.includes('<tspan');
  if (anchor === 'start' || (hasSpans && font === 'arial')) return element(startOf(width), '');
  return element(at.x, ` text-anchor="${anchor}"`);
}

/**
 * LibreOffice rounds the width of each letter to whole pixels, and then places the next span where
 * those end. So words before a symbol are set this many times as large, and scaled down.
 */
const ZOOM = 10;

function hasSymbolAfterWords(parts: readonly LabelPart[]): boolean {
  return parts.slice(0, -1).some((it) => it.kind === 'plain' && it.text.length > 6);
}

/** Arial lacks these signs, and some programs have no other font to fall back on. */
const SUBSTITUTES: Readonly<Record<string, string>> = { '∼': '~', '≁': '~', '⋯': '…' };

/** How far the slash of ≁ reaches back over its ~, and how much of the ~ is left after it. */
const SLASH = { back: 0.43, rest: 0.15 };

/** A file sets its font. The elements of a page inherit one whose widths are unknown. */
export type SvgFont = 'arial' | 'inherited';

/** The gap that keeps a superscript clear of its slanted base, at font size 1. */
const KERN = 0.12;

/** The font size of a subscript or superscript, at font size 1. */
const SCRIPT = 0.75;

/**
 * Renders a label's parts in sequence: plain text, or a base with a subscript (`below`) and a
 * superscript (`above`), as in α_1^2. Raising or lowering text shifts everything after it, so each
 * part first undoes the previous shift. `width` is the width in Arial at font size 1.
 */
function spans(parts: readonly LabelPart[], size: number): { markup: string; width: number } {
  let markup = '';
  // The width so far, the downward shift, and how far right the next span must move, at size 1.
  let width = 0;
  let baseline = 0;
  let advance = 0;
  const addSpan = (content: string, isItalic: boolean, newBaseline: number): void => {
    if (content === '') return;
    const scale = newBaseline === 0 ? 1 : SCRIPT;
    const dy = decimal((newBaseline - baseline) * size);
    const attributes = [
      scale === 1 ? '' : ` font-size="${decimal(scale * size)}"`,
      isItalic ? ' font-style="italic"' : '',
      dy === '0' ? '' : ` dy="${dy}"`,
      advance === 0 ? '' : ` dx="${decimal(advance * size)}"`,
    ].join('');
    const escaped = escapeXml(content);
    markup += attributes === '' ? escaped : `<tspan${attributes}>${escaped}</tspan>`;
    width += advance + scale * arialWidth(content);
    baseline = newBaseline;
    advance = 0;
  };
  const add = (content: string, isItalic: boolean, newBaseline: number): void => {
    for (const fragment of content.split(/(?<=≁)/)) {
      addSpan(
        fragment.replace(/[∼≁⋯]/g, (it) => SUBSTITUTES[it]!),
        isItalic,
        newBaseline,
      );
      if (!fragment.endsWith('≁')) continue;
      advance = -SLASH.back;
      addSpan('/', false, newBaseline);
      advance = SLASH.rest;
    }
  };
  for (const part of parts) {
    if (part.kind === 'plain') {
      add(part.text, false, 0);
      continue;
    }
    const { base, below, above } = part;
    const hasItalicScripts = /[a-z]/.test(below + above);
    add(base, !/[\d)]/.test(base), 0);
    add(below, hasItalicScripts, above ? 0.3 : 0.22);
    if (above === '') continue;
    // The superscript moves back above the subscript. Later text must clear the wider of the two.
    const subscriptWidth = 0.7 * scriptWidth(below);
    advance = KERN - subscriptWidth;
    add(above, hasItalicScripts, -0.44);
    advance = Math.max(0, subscriptWidth - 0.7 * scriptWidth(above) - KERN);
  }
  return { markup, width };
}
