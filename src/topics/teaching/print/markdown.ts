import { escapeMarkdown } from '../../../support/text/escape.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import type { SheetPicture } from '../exercise.js';
import { escapeNames, formatProse, type Prose } from '../prose.js';
import type { Worksheet } from '../worksheet.js';
import { hasRightToLeft } from './right-to-left.js';
import { blocksOf, type SheetBlock } from './sheet-blocks.js';
import type { SheetStyle } from './sheet-style.js';
import { frameOf } from './sheet-text.js';

const BLANK = '____________________';

/** Formats a worksheet as Markdown. `show` embeds the diagram of a block. */
export function markdown(
  sheet: Worksheet,
  style: SheetStyle,
  show: (picture: SheetPicture, id: string) => string,
): string {
  const naming = escapeNames(style.naming ?? DEFAULT_NAMES, escapeMarkdown);
  const blocks = blocksOf(sheet, style, naming)
    .flat()
    .map((block) => blockText(block, show));
  const { title, facts, fields, preface, foot } = frameOf(sheet, { ...style, naming });
  const paragraphs = [
    `# ${escapeMarkdown(title)}`,
    escapeMarkdown(facts),
    ...fields.map(([name, value]) => `${name}: ${value ? escapeMarkdown(value) : BLANK}`),
    ...preface.map(inline),
    ...blocks,
    ...(foot === '' ? [] : [`_${foot}_`]),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}

/** Formats one block. It ends with `room` blank lines to write on. */
function blockText(
  { id, heading, margin, task, picture, table, lines, words, file, command, room }: SheetBlock,
  show: (picture: SheetPicture, id: string) => string,
): string {
  return [
    heading && `## ${heading} (${margin.map(isolated).join(' · ')})`,
    inline(task),
    ...(picture === undefined ? [] : [show(picture, id)]),
    ...(table.length === 0 ? [] : [tableText(table)]),
    ...lines.map((line) => `${inline(line)} ${BLANK}`),
    ...words.map(inline),
    ...(file === undefined ? [] : [fenced(file)]),
    ...(command.length === 0 ? [] : [fenced(command.join(' '), 'sh')]),
    ...Array<string>(room).fill(BLANK),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** Escapes a text, and keeps its direction from affecting what follows. */
function isolated(text: string): string {
  return escapeMarkdown(text) + (hasRightToLeft(text) ? '&lrm;' : '');
}

function inline(spans: Prose): string {
  const escaped = spans.map((span) =>
    span.isTyped && !span.isCode ? { ...span, text: escapeMarkdown(span.text) } : span,
  );
  return formatProse(escaped, String, (code) => `\`${code}\``);
}

function tableText(table: SheetBlock['table']): string {
  const [header = [], ...rows] = table.map((cells) => cells.map(inline));
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(header), line(header.map(() => '---')), ...rows.map(line)].join('\n');
}

export function fenced(content: string, language = 'text'): string {
  return `\`\`\`${language}\n${content.trimEnd()}\n\`\`\``;
}
