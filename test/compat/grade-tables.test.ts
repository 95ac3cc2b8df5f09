import { readdirSync, readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';
import { graded } from '../topics/teaching/graded.js';

/*
 * Versions 1.10.0 and 1.11.0 have both written these tables, byte for byte. Ada's answers were
 * right, Bob's first was wrong and his second missing, and Cem's first was a scan.
 */
const FOLDER = new URL('files/grades/', import.meta.url);
const STORED = Object.fromEntries(
  readdirSync(FOLDER).map((name) => [name, readFileSync(new URL(name, FOLDER), 'utf8')]),
);

const PROOF = (await sameview('generate -n 3 -f 1')).stdout;
const THEN = {
  ...STORED,
  'in/Ada/one.chain': PROOF,
  'in/Ada/two.chain': PROOF,
  'in/Bob/one.chain': PROOF.replace('~p1 000', '~p2 000'),
  'in/Cem/one.pdf': '%PDF-1',
  'in/Cem/two.chain': PROOF,
};
const NOW = { ...THEN, 'in/Bob/one.chain': PROOF, 'in/Bob/two.chain': PROOF };

const IN_PLACE = 'grade hw.json in --overrides g.csv -o g.csv';

/** Gives Cem 3 points for the scan. */
const edited = (name: string) => STORED[name]!.replace('PDF",,6', 'PDF",3,6');

test('the plain table has the same columns and cells, and then the Computed column', async () => {
  const { text } = await graded(THEN, 'grade hw.json in -o g.csv --format csv');
  const scores = (table: string) =>
    parse(table).map((row) => row.with(5, 'any wording').slice(0, 8));
  expect(scores(text('g.csv'))).toEqual(scores(STORED['plain.csv']!));
});

test('an earlier table with a Computed column is regraded, and keeps its edits', async () => {
  const { points, stdout } = await graded({ ...NOW, 'g.csv': edited('spreadsheet.csv') }, IN_PLACE);
  expect(points).toEqual({ Ada: [4, 6], Bob: [4, 6], Cem: [3, 6] });
  expect(stdout).not.toContain('out of date');
});

test('its parts are matched by name after the assignment has been rearranged', async () => {
  const assignment = JSON.parse(STORED['hw.json']!);
  const rearranged = JSON.stringify({ ...assignment, parts: assignment.parts.toReversed() });
  const files = { ...NOW, 'hw.json': rearranged, 'g.csv': edited('spreadsheet.csv') };
  expect((await graded(files, IN_PLACE)).points).toEqual({ Ada: [6, 4], Bob: [6, 4], Cem: [6, 3] });
});

test('in an earlier plain table, a score that may be an edit is kept and named', async () => {
  const first = await graded({ ...NOW, 'g.csv': edited('plain.csv') }, IN_PLACE);
  expect(first.points).toEqual({ Ada: [4, 6], Bob: [0, 6], Cem: [3, 6] });
  expect(first.text('.sameview-backups/1/g.csv')).toBe(edited('plain.csv'));
  expect(first.stdout).toMatch(/out of date: Bob: one 0 \(computed: 4 .*\n.*: Cem: one 3 /);

  // Only Bob's score hides a computed one, so only he is named again.
  const second = await graded({ ...NOW, ...first.written }, IN_PLACE);
  expect(second.stdout).toMatch(/out of date: Bob: one 0 \(computed: 4 [^)]*\)\.\nCorrect/);
});

test('an earlier filled gradebook is regraded, and keeps its edits', async () => {
  const filled = STORED['m-filled.csv']!.replace('Ada,Submitted,100.00', 'Ada,Submitted,90');
  const files = { ...NOW, 'm-filled.csv': filled };
  const { text } = await graded(files, 'grade hw.json in --gradebook m.csv');
  expect(parse(text('m-filled.csv')).map((row) => row[3])).toEqual(['Grade', '90', '100.00', '']);
});
