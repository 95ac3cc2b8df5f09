import { expect, test } from 'vitest';
import { moodleWorksheet } from '../../../src/topics/teaching/class/moodle-worksheet.js';
import type { SavedTable } from '../../../src/topics/teaching/class/table.js';
import { slowTest } from '../../law.js';

const TIME = 'Monday, 5 October 2026, 3:15 PM';

/**
 * The columns of a download, in the order of Moodle's mod/assign/gradingtable.php: the header, the
 * cell in which # is the student's number, and the settings that add the column.
 */
const COLUMNS: readonly (readonly [header: string, cell: string, ...settings: string[]])[] = [
  ['Identifier', 'Participant #'],
  ['Full name', 'Student #', 'names'],
  ['ID number', '70#', 'names', 'number'],
  ['Email address', 's#@example.org', 'names', 'email'],
  ['Status', 'Submitted for grading'],
  ['Allow submissions from', '', 'overrides'],
  ['Due date', TIME, 'overrides'],
  ['Cut-off date', '', 'overrides'],
  ['Group', 'G#', 'groups'],
  ['Marker', 'Tutor #', 'workflow', 'allocation'],
  ['Grade', ''],
  ['Maximum grade', '100.00'],
  ['Marking workflow state', 'Not marked', 'workflow'],
  ['Grade can be changed', 'Yes'],
  ['Last modified (submission)', TIME, 'submissions'],
  ['Online text', '<p>n=3 f=1</p>', 'submissions', 'text'],
  ['Last modified (grade)', '-'],
  ['Feedback comments', '', 'comments'],
  ['Outcomes', 'Rigour: No outcome', 'outcomes'],
];

const SETTINGS = [...new Set(COLUMNS.flatMap(([, , ...settings]) => settings))];

slowTest.each([
  { students: ['1'], isEnglish: true },
  { students: ['1', '2', '3'], isEnglish: true },
  { students: ['1', '2', '3'], isEnglish: false },
])('every combination of optional columns is read for %j', ({ students, isEnglish }) => {
  for (let bits = 0; bits < 2 ** SETTINGS.length; bits++) {
    const chosen = SETTINGS.filter((_, i) => (bits >> i) & 1);
    const columns = COLUMNS.filter(([, , ...needs]) => needs.every((it) => chosen.includes(it)));
    const headers = columns.map(([header]) => header);
    const rows = [
      headers.map((it) => (isEnglish ? it : '列')),
      ...students.map((id) => columns.map(([, cell]) => cell.replace('#', id))),
    ].map((cells, i) => ({ line: i + 1, cells }));
    const sheet = moodleWorksheet({ rows, separator: ',' } as unknown as SavedTable);
    if (sheet.kind === 'invalid') throw new Error(`${chosen}: ${sheet.diagnostic.message}`);
    const { gradeColumn, feedbackColumn = -1, maximum } = sheet;
    const { name, logins } = sheet.students[0]!;
    const own = rows[1]!.cells.slice(2, headers.indexOf('Status'));
    expect([gradeColumn, feedbackColumn, maximum, name, logins], String(chosen)).toEqual([
      headers.indexOf('Grade'),
      headers.indexOf('Feedback comments'),
      '100.00',
      chosen.includes('names') ? 'Student 1' : 'Participant 1',
      isEnglish ? own : expect.arrayContaining(own),
    ]);
  }
});

test('earlier comments with a common label are no outcomes, in any language', () => {
  const rows = [
    Array(8).fill('列'),
    ...[1, 2].map((id) => [
      `Participant ${id}`,
      `S ${id}`,
      'Submitted',
      '5',
      '10',
      'Yes',
      TIME,
      'Total: 5',
    ]),
  ].map((cells, i) => ({ line: i + 1, cells }));
  const sheet = moodleWorksheet({ rows, separator: ',' } as unknown as SavedTable);
  expect(sheet).toMatchObject({ feedbackColumn: 7 });
});
