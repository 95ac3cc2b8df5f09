import stringWidth from 'fast-string-width';

/*
 * Wraps the sentences of a text for a terminal, which would otherwise split words. What a user may
 * copy, and what only makes sense in its own lines, is left alone.
 */

const COLOUR = /\x1b\[[\d;]*m/g;

/** Source excerpts and diagrams have lines and shapes, and a sentence has several plain words. */
const DRAWING = /[\u2500-\u25ff]|--[-*o>]|^\s*(?:\||\$ )/;
const SENTENCE = /(?: [a-z]{2,}[,.;]?\b.*?){3}/;

/** The start of an item in a tree, such as a goal. Its text is prose. */
const BRANCH = /^ *└ /;

/** A diagnostic's location, a command up to the end of the line, and a quotation. */
const UNBREAKABLE = /^\S.{0,200}?:\d+:\d+:|(?<=^\s*|: )(?:npx )?sameview .*|"[^"]*"|(?<= )'[^']*'/g;

/** The indentation of a line's later parts, unless it is a row of a table. */
const HANGING = 2;

/** @param verbatim further texts that are never split, such as paths with spaces */
export function wrapProse(text: string, width: number, verbatim: readonly string[] = []): string {
  const spaced = verbatim.filter((it) => it.includes(' '));
  return text.replace(/.+/g, (line) => wrapLine(line, width, spaced));
}

function wrapLine(line: string, width: number, verbatim: readonly string[]): string {
  const plain = line.replace(COLOUR, '');
  const branch = BRANCH.exec(plain)?.[0] ?? '';
  if (stringWidth(plain) <= width || DRAWING.test(plain.slice(branch.length))) return line;
  const indent = plain.search(/\S|$/);
  const lastColumn = plain.trimEnd().lastIndexOf('  ') + 2;
  const start = lastColumn > indent + 1 ? lastColumn : indent;
  const hanging = start > indent ? stringWidth(plain.slice(0, start)) : indent + HANGING;
  if (hanging > width / 2 || !SENTENCE.test(plain.slice(start))) return line;
  const breaks = new Set(breaksIn(plain, spacesIn(plain, start, verbatim), width, hanging));
  let offset = 0;
  return line.replace(new RegExp(`${COLOUR.source}|.`, 'g'), (found) =>
    found.length === 1 && breaks.has(offset++) ? `\n${' '.repeat(hanging)}` : found,
  );
}

/** The offsets of the spaces after `start` at which a line may break. */
function spacesIn(plain: string, start: number, verbatim: readonly string[]): readonly number[] {
  const glued = (text: string): string => text.replaceAll(' ', '_');
  const marked = verbatim.reduce(
    (text, it) => text.replaceAll(it, glued),
    plain.replace(UNBREAKABLE, glued),
  );
  return [...marked.matchAll(/ /g)].map((it) => it.index).filter((it) => it > start);
}

/** Fills each line with as many words as fit, and with at least one. */
function breaksIn(
  plain: string,
  spaces: readonly number[],
  width: number,
  hanging: number,
): readonly number[] {
  const breaks: number[] = [];
  let used = stringWidth(plain.slice(0, spaces[0]));
  for (const [i, space] of spaces.entries()) {
    const next = stringWidth(plain.slice(space, spaces[i + 1]));
    if (used + next > width) breaks.push(space);
    used = used + next > width ? hanging + next - 1 : used + next;
  }
  return breaks;
}
