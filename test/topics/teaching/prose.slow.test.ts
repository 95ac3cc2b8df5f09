import { decodeHTML } from 'entities';
import { describe, expect, test } from 'vitest';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { EXERCISE_NAMES } from '../../../src/topics/teaching/exercise-types.js';
import { html } from '../../../src/topics/teaching/print/html.js';
import { latex } from '../../../src/topics/teaching/print/latex.js';
import { markdown } from '../../../src/topics/teaching/print/markdown.js';
import { moodle } from '../../../src/topics/teaching/print/moodle.js';
import type { SheetStyle } from '../../../src/topics/teaching/print/sheet-style.js';
import { LANGUAGES } from '../../../src/topics/teaching/texts/languages.js';
import type { Worksheet } from '../../../src/topics/teaching/worksheet.js';
import { worksheet } from './one-size.js';

const chain = textbook({ n: 3, f: 1, rounds: 1 });
const names = EXERCISE_NAMES.filter((it) => it !== 'rule');

/** For each format: its writer, a pattern for inline code, and one for forms and figures. */
const FORMATS = {
  html: [html, /<code>(.*?)<\/code>/g, /<(pre|svg|style).*?<\/\1>/gs],
  moodle: [moodle, /<code>(.*?)<\/code>/g, /<(pre|file|responsetemplate).*?<\/\1>|\{1:.*?\}/gs],
  latex: [latex, /\\texttt\{(.*?)\}\}(?!p)/g, /\\begin\{(verbatim|tikzpicture)\}.*?\\end\{\1\}/gs],
  markdown: [
    (sheet: Worksheet, style: SheetStyle) => markdown(sheet, style, () => ''),
    /(?<!\\)`(.*?)`/g,
    /```.*?```/gs,
  ],
} as const;

describe.each(Object.entries(FORMATS))('a worksheet in %s', (format, [write, code, blocks]) => {
  const printed = (sheet: Worksheet, style: Partial<SheetStyle>) => {
    const text = write(sheet, { isSolved: false, paper: 'a4', ...style }).replace(blocks, '');
    const typed = Array.from(text.matchAll(code), ([, it]) =>
      decodeHTML(it!.replace(/<\/?kbd>/g, '')).replace('\\symbol{126}', '~'),
    );
    return { typed, words: text.replace(code, '') };
  };

  test.each(Object.values(LANGUAGES))('all file syntax in $language is monospace', (texts) => {
    const sheet = worksheet(chain.model, 7, { names, texts });
    const [asked, solved] = [printed(sheet, {}), printed(sheet, { isSolved: true })];
    const keywords = [texts.words.crash[0], texts.words.yes[0], 'no-op', '0-valent', '-'];
    expect(asked.typed).toEqual(
      expect.arrayContaining(['100 p0@1-p2', 'p0@1:p2', '~p1', 'p1.2', ...keywords]),
    );
    // Markdown has the command in a code block.
    if (format === 'html' || format === 'latex')
      expect(asked.typed.join()).toContain('sameview check answer1.chain -n 3');
    for (const { words } of [asked, solved])
      expect(words).not.toMatch(/@\d|\.chain|\.txt|sameview check|`|(p\d|<\/sub>|\}\$)\.\d/);
  });

  test('custom process names do not change or add inline code', () => {
    const sheet = worksheet(chain.model, 7, { names: ['missing', 'next', 'useless'] });
    const typed = (naming?: SheetStyle['naming']) =>
      printed(sheet, { isSolved: true, naming }).typed.filter((it) => !/^p\d$/.test(it));
    expect(typed({ processes: ['`a', 'b`', 'c'] })).toEqual(typed());
    const shifted = (it: string) => it.replace(/^p(\d)(?=\.)/, (_, p) => `p${Number(p) + 1}`);
    expect(typed({ first: 1 })).toEqual(typed().map(shifted));
  });
});
