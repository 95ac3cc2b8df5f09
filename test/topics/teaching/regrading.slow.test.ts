import { parse } from 'csv-parse/sync';
import fc from 'fast-check';
import { expect } from 'vitest';
import { csvRow } from '../../../src/support/text/escape.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, law, premise } from '../../law.js';
import { graded } from './graded.js';

/*
 * A term is a random sequence of the things that students and an instructor do. The model knows
 * which cells the instructor has typed, and what each answer is worth, without asking `grade`.
 */

const STUDENTS = ['Ada', 'Bob', 'Cem'];
const PARTS = ['one', 'two', 'three'];
const TOTAL = 'Grade';

const PROOF = (await sameview('generate -n 3 -f 1')).stdout;
const ANSWERS = {
  right: { extension: 'chain', text: PROOF, share: 1 },
  wrong: { extension: 'chain', text: PROOF.replace('~p1 000', '~p2 000'), share: 0 },
  scan: { extension: 'pdf', text: '%PDF-1', share: undefined },
  rescan: { extension: 'pdf', text: '%PDF-2', share: undefined },
};

type Answer = keyof typeof ANSWERS;
type Row = Record<string, string>;

/** A cell as the last run wrote it, and the answer and maximum that it was about. */
interface Written {
  readonly text: string;
  readonly isEdit: boolean;
  readonly about: string;
}

class Term {
  parts = [{ name: 'one', points: 4 }];
  roster = [...STUDENTS];
  ids = ['1', '2', '3'];
  readonly answers = new Map<string, Answer>();
  /** The table, its record and its backups. */
  saved: Record<string, string | Uint8Array> = {};
  table: Row[] = [];
  written = new Map<string, Written>();

  get files() {
    const model = { n: 3, f: 1, rounds: 1 };
    const parts = this.parts.map((part) => ({ ...part, model }));
    const submitted = this.roster.flatMap((student) =>
      this.parts.flatMap(({ name }) => {
        const answer = ANSWERS[this.answers.get(`${student}/${name}`)!];
        return answer ? [[`in/${student}/${name}.${answer.extension}`, answer.text]] : [];
      }),
    );
    const roster = this.roster.map((name) => `${name},${this.idOf(name)}\n`);
    return {
      ...this.saved,
      ...Object.fromEntries(submitted),
      // Someone has always submitted something.
      [`in/Zoe/${this.parts[0]!.name}.chain`]: PROOF,
      'r.csv': `name,number\n${roster.join('')}Zoe,9\n`,
      'hw.json': JSON.stringify({ format: 'sameview/assignment', version: 1, title: 'HW', parts }),
    };
  }

  idOf(student: string) {
    return this.ids[STUDENTS.indexOf(student)];
  }

  maximumOf(column: string) {
    const parts = this.parts.filter(({ name }) => column === TOTAL || name === column);
    return parts.length > 0 ? parts.reduce((sum, { points }) => sum + points, 0) : undefined;
  }

  about(student: string, part: string) {
    return `${this.answers.get(`${student}/${part}`)} of ${this.maximumOf(part)}`;
  }

  computed(student: string, part: string) {
    const { share } = ANSWERS[this.answers.get(`${student}/${part}`)!] ?? { share: 0 };
    return share === undefined ? '' : String(share * this.maximumOf(part)!);
  }

  /** The scores that the instructor has typed. A total that adds up its row is none. */
  get edits() {
    return this.table.flatMap((row) =>
      [...PARTS, TOTAL].flatMap((column) => {
        const student = row['Full name']!;
        const text = row[column];
        const written = this.written.get(`${student}/${column}`);
        const isSum = column === TOTAL && text === sumOf(PARTS.flatMap((part) => row[part] ?? []));
        const isEdit = text && written && (written.isEdit || (text !== written.text && !isSum));
        return isEdit ? [{ student, id: row['Identifier'], column, text, written }] : [];
      }),
    );
  }

  saveTable() {
    const rows = [Object.keys(this.table[0]!), ...this.table.map(Object.values)];
    this.saved['g.csv'] = rows.map(csvRow).join('');
  }
}

function sumOf(cells: readonly string[]) {
  return cells.includes('') ? '' : String(cells.reduce((sum, cell) => sum + Number(cell), 0));
}

async function grade(term: Term, keepsEdits: boolean, format: string) {
  const { edits } = term;
  const before = term.saved['g.csv'];
  const options = `${keepsEdits ? '--overrides g.csv' : ''} ${format}`;
  const { exit, stdout, stderr, written, text } = await graded(
    term.files,
    `grade hw.json in --roster r.csv -o g.csv ${options}`,
  );

  const kept = keepsEdits ? edits : [];
  const hasLostItsPlace = kept.some(
    ({ student, id, column, text }) =>
      !term.roster.includes(student) ||
      (id !== term.idOf(student) && term.roster.some((other) => term.idOf(other) === id)) ||
      Number(text) > (term.maximumOf(column) ?? -1),
  );
  if (hasLostItsPlace) {
    expect([exit, written, stderr]).toEqual([2, {}, expect.stringContaining('hint:')]);
    return;
  }
  expect(exit, stderr).toBeLessThan(2);

  const earlier = term.table;
  term.saved = { ...term.saved, ...written };
  term.table = parse<Row>(text('g.csv'), { bom: true, columns: true }).slice(0, -1);
  expectScores(term, kept);
  expectEditsListed(term, kept, stdout);
  expectDropsNamed(term, earlier, stdout);

  premise(kept.length > 0);
  if (edits.length > kept.length) {
    const copy = /--overrides (\S+)/.exec(stdout)![1]!;
    expect(text(copy)).toBe(Buffer.from(before!).toString());
  }
}

function expectScores(term: Term, kept: Term['edits']) {
  const parts = term.parts.map(({ name }) => name);
  term.written = new Map();
  expect(term.table.map((row) => row['Full name'])).toEqual(term.roster);
  for (const row of term.table) {
    const student = row['Full name']!;
    for (const column of [...parts, TOTAL]) {
      const edit = kept.find((edit) => edit.student === student && edit.column === column);
      const computed =
        column === TOTAL ? sumOf(parts.map((part) => row[part]!)) : term.computed(student, column);
      expect(row[column], `${student}/${column}`).toBe(edit?.text ?? computed);
      const about = term.about(student, column);
      term.written.set(`${student}/${column}`, { text: row[column]!, isEdit: !!edit, about });
    }
  }
}

function expectEditsListed(term: Term, kept: Term['edits'], report: string) {
  for (const { student, column, text, written } of kept) {
    const entry = `${column === TOTAL ? 'total' : column} ${text}`;
    expect(report).toMatch(RegExp(`Manual overrides:\n(?:.+\n)*? +${student} .*${entry} `));
    if (column !== TOTAL && written.about !== term.about(student, column) && !written.isEdit) {
      expect(report).toMatch(RegExp(`out of date:.* ${student}: .*${entry} `));
    }
  }
}

function expectDropsNamed(term: Term, earlier: readonly Row[], report: string) {
  for (const row of term.table) {
    const old = earlier.find((old) => old['Full name'] === row['Full name']);
    if (PARTS.some((part) => row[part] && Number(row[part]) < Number(old?.[part]))) {
      expect(report).toMatch(RegExp(`dropped .*${row['Full name']} \\(`));
    }
  }
}

const student = fc.constantFrom(...STUDENTS);
const part = fc.constantFrom(...PARTS);

/** An action prints as its description if the property fails. */
function action<Values extends unknown[]>(
  name: string,
  values: { [I in keyof Values]: fc.Arbitrary<Values[I]> },
  run: (term: Term, ...values: Values) => unknown,
) {
  return fc.tuple<Values>(...values).map((drawn) => ({
    run: (term: Term) => run(term, ...drawn),
    toString: () => `${name}${JSON.stringify(drawn)}`,
  }));
}

const submit = action(
  'submit',
  [
    student,
    part,
    fc.constantFrom<Answer | undefined>('right', 'wrong', 'scan', 'rescan', undefined),
  ],
  (term, student, part, answer) => term.answers.set(`${student}/${part}`, answer!),
);

const edit = action(
  'edit',
  [fc.nat(), fc.nat(), fc.constantFrom('', '0', '1', '2', '4')],
  (term, rowIndex, columnIndex, text) => {
    const row = term.table[rowIndex % term.table.length];
    const columns = [...PARTS, TOTAL].filter((column) => row && column in row);
    if (row) {
      row[columns[columnIndex % columns.length]!] = text;
      term.saveTable();
    }
  },
);

const assignment = fc.uniqueArray(fc.record({ name: part, points: fc.constantFrom(2, 4) }), {
  selector: ({ name }) => name,
  minLength: 1,
});
const changeCourse = fc.oneof(
  action('assign', [assignment], (term, parts) => Object.assign(term, { parts })),
  action('enrol', [fc.subarray(STUDENTS, { minLength: 1 })], (term, roster) =>
    Object.assign(term, { roster }),
  ),
  action('renumber', [fc.shuffledSubarray(['1', '2', '3'], { minLength: 3 })], (term, ids) =>
    Object.assign(term, { ids }),
  ),
  action('tidy', [], (term) => {
    term.table = term.table.toReversed().map(({ 'Computed (do not edit)': _, ...row }) => row);
    return term.table.length > 0 && term.saveTable();
  }),
);

const format = fc.constantFrom('', '--format csv', '--format excel');
const regrade = action('grade', [fc.constantFrom(true, true, false), format], grade);

const week = fc.tuple(
  fc.array(fc.oneof(submit, edit, edit, changeCourse), { minLength: 1, maxLength: 4 }),
  regrade,
);

law([assignment, regrade, fc.array(week, { minLength: 1, maxLength: 5 })], {
  numRuns: draws(600),
})(
  'after any term, each score is computed or an edit, and no edit is lost without a backup',
  async (parts, firstRun, weeks) => {
    const term = Object.assign(new Term(), { parts });
    for (const step of [firstRun, ...weeks.flat(2)]) {
      await step.run(term);
    }
  },
);
