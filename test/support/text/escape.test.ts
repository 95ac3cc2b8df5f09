import { parse } from 'csv-parse/sync';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { csvRow, visible, visibleLines } from '../../../src/support/text/escape.js';
import { unicodeText } from '../../any-text.js';
import { law } from '../../law.js';

/** A formula can start a cell, or follow a semicolon if a spreadsheet splits cells there. */
function defused(cell: string): string {
  return cell
    .split(';')
    .map((part, i) =>
      (i === 0 ? /^\s*[=+\-@]/ : /^([+\-@]|[ "]*=)/).test(part) ? `'${part}` : part,
    )
    .join(';');
}

law([fc.array(unicodeText(), { minLength: 2 })], { examples: [[['', ';+']]] })(
  'CSV cells parse back correctly, with formulas and control characters neutralised',
  (cells) => {
    const row = csvRow(cells);
    const [found] = parse(row, { relax_column_count: true });
    expect(found).toEqual(cells.map(visibleLines).map(defused));
    expect(row).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f]/);
  },
);

test('a character is escaped in the same way whether or not the rest of the text is', () => {
  const characters = Array.from({ length: 0x3000 }, (_, code) => String.fromCharCode(code));
  const differing = [...characters, '\ud800', '\ufeff', '::error', '##vso['].filter(
    (text) => visible(`${text}\0`) !== `${visible(text)}␀`,
  );
  expect(differing).toEqual([]);
});

test('numbers in a CSV row are not escaped, even negative ones', () => {
  expect(csvRow([-1, 2.5])).toBe('-1,2.5\n');
});
