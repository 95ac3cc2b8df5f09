import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readTable } from '../../../src/topics/teaching/class/read-table.js';
import { rosterOf } from '../../../src/topics/teaching/class/roster.js';
import { draws, slowLaw } from '../../law.js';

async function tableOf(text: string) {
  const table = await readTable(Buffer.from(text));
  return table.kind === 'table' ? table : expect.fail(table.diagnostic.message);
}

const cellsOf = async (text: string) => (await tableOf(text)).rows.map(({ cells }) => cells);

/** Quotes only what RFC 4180 requires, as LibreOffice does. */
function saved(rows: readonly (readonly string[])[], separator: string): string {
  const quoted = (cell: string) =>
    /["\n]/.test(cell) || cell.includes(separator) ? `"${cell.replaceAll('"', '""')}"` : cell;
  return rows.map((row) => `${row.map(quoted).join(separator)}\r\n`).join('');
}

const comments = fc
  .array(fc.constantFrom(',', ';', '\t', '|', '"', '\nx', 'name', 'number', 'id', 'sep=;'))
  .map((parts) => `See ${parts.join('')}.`);

slowLaw([fc.constantFrom(',', ';', '\t'), fc.array(comments, { minLength: 1 })], {
  numRuns: draws(1600),
})('no comment changes how a grade table is split', async (separator, texts) => {
  const rows = [
    ['Identifier', 'Full name', 'Grade', 'Feedback comments'],
    ...texts.map((text, index) => [`${index}`, 'Quill, Ada', '1,5', text]),
  ];
  expect(await cellsOf(saved(rows, separator))).toEqual(rows);
});

test.each([
  ['a title comes first', 'Student, list\nname;number\nAda;1\n', ['Ada', '1']],
  ['sep= names the separator', 'sep=:\nname:a,id,name\nAda:1,2\n', ['Ada', '1,2']],
  ['the header has one column', 'name\nQuill, Ada; A|B\n', ['Quill, Ada; A|B']],
  ['one column is quoted', 'name\nFern; Bo\n"Quill, Ada"\n', ['Quill, Ada']],
  ['only one column is known', 'name,remark\nAda,a;b;c\n', ['Ada', 'a;b;c']],
])('the last row is right if %s', async (_, text, cells) => {
  expect((await cellsOf(text)).at(-1)).toEqual(cells);
});

test('a Moodle worksheet in another language is known by its cells', async () => {
  const rows = [
    ['Identifiant', 'Nom complet', 'Statut', 'Note', 'Maximum', 'Modifiable', 'Date', 'Texte'],
    ['Participant 7', 'Ada Quill', 'Remis', '', '10', 'Oui', '-', 'x\nid|name|number\ny'],
  ];
  expect(await cellsOf(saved(rows, ','))).toEqual(rows);
});

test.each(['2E+11', '1.23E+11'])('the student number %s has lost digits', async (number) => {
  expect(rosterOf(await tableOf(`name,number\nAda,${number}\n`), undefined)).toMatchObject({
    diagnostic: { message: expect.stringContaining('lost digits'), at: { line: 2 } },
  });
});

test.each([
  ['a name', 'name,login\n"Ann Quill,ann\n"Bob Reed",bob\n"Cy Stone",cy\n', 2],
  ['a name, up to a stray one', 'name,login\nAl,al\n"Ann Quill,ann\nBob Reed",bob\n', 3],
  ['a number, up to a stray one', 'name,number\nAnn,"1\nBob,2"\nCy,3\n', 2],
  ['a remark', 'name,remark\nAnn,"late\nBob,"ill"\nCy,\n', 2],
  ['the header', 'name,"remark\n"Ann",late\nBob,ill\n', 1],
])('a quotation mark that is left open in %s is reported on its line', async (_, text, line) => {
  const table = await readTable(Buffer.from(text));
  expect(table.kind === 'table' ? rosterOf(table, undefined) : table).toMatchObject({
    diagnostic: { message: expect.stringContaining('is not closed'), at: { line } },
  });
});

test.each([
  ['name,login\n"Jane Doe" ,jane\n"Bob" Reed,bob\n', 3, 1],
  ['login;name\nzoë;Zoë Éloïse Müller\n\n\nbob;"Bob"Reed\n', 5, 2],
  ['remark,name\n"late,\nill","Bob" Reed\n', 3, 2],
  ['name,"ID" number\nBob,1\n', 1, 2],
])(
  'text after a closing quotation mark in %j is an error on line %i',
  async (text, line, column) => {
    expect(await readTable(Buffer.from(text))).toMatchObject({
      diagnostic: {
        code: 'format.syntax',
        at: { line },
        message: `the quotation mark in column ${column} does not enclose the whole cell`,
        hint: expect.stringContaining('"""Bob"" Reed"'),
      },
    });
  },
);

test.each([
  ['name,login\nRobert "Bob" Reed,bob\n', 'Robert "Bob" Reed'],
  ['name,login\n"""Bob"" Reed",bob\n', '"Bob" Reed'],
  ['name,login\n"Jane Doe" ,jane\n', 'Jane Doe'],
  ['number, name, login\n1, "Quill, Ann", ann\n', 'Quill, Ann'],
  ['number\tlogin\tname\n1\t\t "Quill, Ann"\n', 'Quill, Ann'],
  ['name,remark\nAnn,"""Late"",\nshe says"\n', 'Ann'],
])('the roster %j lists %j', async (text, name) => {
  expect(rosterOf(await tableOf(text), undefined)).toMatchObject({ students: [{ name }] });
});
