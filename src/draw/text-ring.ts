import stringWidth from 'fast-string-width';
import { ASCII, UNICODE } from './glyphs.js';
import type { Ring } from './ring.js';
import { edgesOf, nodeName } from './ring.js';
import type { TextOptions } from './text.js';

/** The ring in two lines for each window. Edges that do not follow the ring are listed below. */
export function textRing(ring: Ring, { ascii = false }: TextOptions = {}): string {
  const glyphs = ascii ? ASCII : UNICODE;
  const names = ring.nodes.map((it) => glyphs.text(nodeName(it)));
  const size = names.length;
  const others = edgesOf(ring)
    .filter(({ from, to, isMutual }) => !isMutual || ![1, size - 1].includes(to - from))
    .map(({ from, to, isMutual }) =>
      isMutual
        ? `${names[from]} and ${names[to]} hear each other`
        : `${names[to]} hears ${names[from]}`,
    );
  const all = [
    ...ring.windows.flatMap(({ title, note, members }) => [
      glyphs.text(title),
      ...loop(
        ring,
        names.map((name, i) => (members.includes(i) ? `[${name}]` : ` ${name} `)),
      ),
      glyphs.text(note),
      '',
    ]),
    '[ ] correct in this window   ── hear each other',
    ...others,
  ];
  return `${all.map(glyphs.line).join('\n')}\n`;
}

function loop({ nodes }: Ring, cells: readonly string[]): readonly string[] {
  const size = nodes.length;
  const half = Math.ceil(size / 2);
  const width = Math.max(...cells.map((it) => stringWidth(it)));
  /** The signs between node i and the next one, or blanks where they do not hear each other. */
  const after = (i: number, signs: string): string => {
    const next = (i + 1) % size;
    const isJoined = nodes[i]!.hears.includes(next) && nodes[next]!.hears.includes(i);
    return isJoined ? signs : ' '.repeat(signs.length);
  };
  const cell = (i: number, edge: number): string =>
    cells[i] + after(edge, '─'.repeat(width + 2 - stringWidth(cells[i]!)));
  const top = Array.from({ length: half }, (_, i) => cell(i, i));
  const bottom = Array.from({ length: size - half }, (_, i) => cell(size - 1 - i, size - 2 - i));
  const rest = '─'.repeat((size % 2) * (width + 2));
  return [
    `  ${after(size - 1, '┌──')}${top.join('')}${after(half - 1, '┐')}`.trimEnd(),
    `  ${after(size - 1, '└──')}${bottom.join('')}${after(half - 1, `${rest}┘`)}`.trimEnd(),
  ];
}
