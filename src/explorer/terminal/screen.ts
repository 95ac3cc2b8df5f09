import stringWidth from 'fast-string-width';
import { colourText } from '../../draw/output/colour-text.js';
import { graphemes } from '../../draw/render/canvas.js';
import type { Style } from '../../report/style.js';
import { capitalize } from '../../support/text/capitalize.js';
import { helpLines, MAIN_KEYS } from './help.js';
import { phrases, prose, type ScreenLine, SPACER } from './lines.js';
import type { TerminalSize, TerminalState } from './state.js';
import { stepLines } from './step-lines.js';

/** Exactly the lines that fill a terminal. If a step is larger, the screen says how to scroll. */
export function screenOf(
  state: TerminalState,
  size: TerminalSize,
  style: Style,
): readonly string[] {
  const { lines, footer, height, top, left, maxTop, maxLeft } = windowOf(state, size);
  const body = Array.from({ length: height }, (_, i) => lines[top + i] ?? SPACER);
  const directions = [
    top > 0 && '[ up',
    top < maxTop && '] down',
    left > 0 && '< left',
    left < maxLeft && '> right',
  ].filter(Boolean);
  const hint = `There is more: ${directions.join('  ')}`;
  const text = hint.length <= size.columns ? hint : 'There is more: [ ] < >';
  const more = { text, look: 'warning' } as const;
  return [
    ...body.map((it) => clipped(it, left, size.columns)),
    ...[...(directions.length > 0 ? [more] : []), ...footer].map((it) =>
      clipped(it, 0, size.columns),
    ),
  ]
    .slice(0, size.rows)
    .map((it) => coloured(it, style));
}

/** The whole screen without its keys, for an output that cannot scroll. */
export function printedScreen(state: TerminalState, columns: number, style: Style): string {
  return stepLines(state, columns)
    .map((it) => `${coloured(it, style)}\n`)
    .join('');
}

/** Scrolls by half a screen. */
export function scrolledBy(
  state: TerminalState,
  { down, right }: { readonly down: number; readonly right: number },
  size: TerminalSize,
): TerminalState {
  const { top, left, height } = windowOf(state, size);
  return {
    ...state,
    top: Math.max(0, top + down * Math.ceil(height / 2)),
    left: Math.max(0, left + right * Math.ceil(size.columns / 2)),
  };
}

/** The part of the lines that is in sight. */
interface ScreenWindow extends Pick<TerminalState, 'top' | 'left'> {
  readonly lines: readonly ScreenLine[];
  readonly footer: readonly ScreenLine[];
  readonly height: number;
  readonly maxTop: number;
  readonly maxLeft: number;
}

function windowOf(state: TerminalState, { columns, rows }: TerminalSize): ScreenWindow {
  const footer = footerOf(state, columns);
  const room = rows - footer.length;
  const all = state.showsHelp ? helpLines(columns) : stepLines(state, columns);
  let surplus = all.length - room;
  const lines = all.filter((it) => it !== SPACER || surplus-- <= 0);
  const maxLeft = lines.reduce((most, it) => Math.max(most, stringWidth(it.text) - columns), 0);
  const height = Math.max(1, lines.length > room || maxLeft > 0 ? room - 1 : room);
  const maxTop = Math.max(0, lines.length - height);
  const top = Math.min(state.top, maxTop);
  return { lines, footer, height, top, left: Math.min(state.left, maxLeft), maxTop, maxLeft };
}

function footerOf(
  { showsHelp, typed, notice }: TerminalState,
  width: number,
): readonly ScreenLine[] {
  if (showsHelp) return phrases(['Esc back', 'q quit'], width, 'hint');
  if (typed !== undefined) return phrases([`Go to link: ${typed}_`, '(Enter)'], width, 'strong');
  if (notice !== undefined) return prose(`${capitalize(notice)}.`, width, 'warning');
  return phrases(MAIN_KEYS, width, 'hint');
}

function clipped({ text, look }: ScreenLine, left: number, width: number): ScreenLine {
  if (left === 0 && stringWidth(text) <= width) return { text, look };
  let column = 0;
  const inSight = graphemes(text).filter((it) => {
    const start = column;
    column += stringWidth(it);
    return start >= left && column <= left + width;
  });
  return { text: inSight.join(''), look };
}

function coloured({ text, look }: ScreenLine, style: Style): string {
  if (look === undefined) return text;
  return look === 'diagram' ? colourText(text, style) : style[look](text);
}
