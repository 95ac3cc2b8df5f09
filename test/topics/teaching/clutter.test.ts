import fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect } from 'vitest';
import { MemoryFiles } from '../../../src/commands/framework/host/memory-files.js';
import { bytesOf, readableText } from '../../../src/support/input/bytes.js';
import { Reading } from '../../../src/support/input/reading.js';
import { algorithmCode } from '../../../src/topics/algorithms/codes.js';
import type { AlgorithmTester } from '../../../src/topics/teaching/algorithms/candidate.js';
import { listSubmittedFiles } from '../../../src/topics/teaching/commands/grade/submitted-files.js';
import { gradingAnswer } from '../../../src/topics/teaching/gradebook/grading-answer.js';
import { pointsOf } from '../../../src/topics/teaching/grading/grade.js';
import { gradeClass } from '../../../src/topics/teaching/grading/grade-class.js';
import { en } from '../../../src/topics/teaching/texts/en.js';
import { draws, law, slowLaw } from '../../law.js';

const POINTS = 6;
const ASSIGNMENT = {
  title: 'Flooding',
  identity: 'Flooding',
  hints: 'few',
  texts: en,
  parts: [{ kind: 'algorithm', name: 'flood', points: POINTS, tests: [] }],
} as const;

const algorithm = (verdict: string) =>
  `from util import least\nclass Process:\n  def receive(): ...\n  def decide(): ...\n# ${verdict}`;

/** Instead of running a file, this reads its verdict. It needs the good helper next to it. */
const runTests: AlgorithmTester = async ({ main, files }) => {
  const textOf = (path: string) => readableText(files.get(path) ?? bytesOf(''));
  const helper = textOf(main.replace(/[^/]*$/, 'util.py'));
  const isRight = textOf(main).endsWith('# right') && helper === 'least = min';
  const status = helper === '' ? 'open' : isRight ? 'right' : 'wrong';
  const diagnostic = {
    code: algorithmCode('algorithm.refuted'),
    at: undefined,
    message: status,
  } as const;
  return { tests: [{ title: 'test', weight: 1, status, diagnostic }], others: [] };
};

type Upload = Record<string, string>;

/** Files that cannot be mistaken for the answer, and so must not even cause a review. */
const HARMLESS: Upload[] = [
  { 'test_flood.py': 'from flood import *\ndef test_it(): Process().receive(); p.decide()' },
  { 'tests/util.py': 'least = max', 'tests/test_flood.py': 'import pytest' },
  { 'report.pdf': '%PDF', 'README.md': algorithm('right') },
  { 'plots.ipynb': '{"cells": [{"source": ["import matplotlib"]}]}' },
  {
    'env/pyvenv.cfg': '',
    'env/bin/python': '\0',
    'env/lib/site-packages/x.py': algorithm('right'),
  },
  { 'flood.py.bak': algorithm('right'), 'data-1.txt': '1' },
];

const verdict = fc.constantFrom('right', 'wrong');
const lookalike = fc
  .tuple(
    fc.constantFrom(
      ...['starter.py', 'old_flood.py', 'flood_final.py', 'flood (1).py', 'flood.ipynb'],
      ...['backup.zip', 'old/v1/flood.py', 'experiments/fast/flood.py'],
    ),
    verdict,
  )
  .map(([path, its]): Upload => ({ [path]: algorithm(its) }));

const student = fc.record({
  answer: verdict,
  folder: fc.constantFrom('', 'src/'),
  harmless: fc.subarray(HARMLESS),
  lookalikes: fc.array(lookalike, { maxLength: 3 }),
  earlier: fc.option(verdict),
});

const UUID = '3f2b8c1e-7a4d-4e5f-9b6a-0c1d2e3f4a5b';

/** The path of a file of student `id`. Upload 1 is replaced by upload 2. */
const LAYOUTS: Record<string, (id: number, path: string, upload: number, i: number) => string> = {
  single: (_, path) => path,
  folders: (id, path) => `s${id}/${path}`,
  moodle: (id, path) => `S${id}_${id}_assignsubmission_file/${path}`,
  ilias: (id, path) => `Abgaben/Last_S${id}_login${id}_${id}/${path}`,
  brightspace: (id, path, upload) => `${id}-9 - S${id} - May ${upload}, 2026 930 AM/${path}`,
  teams: (id, path, upload) => `Submitted files/S${id}/Flooding/Version ${upload}/${path}`,
  blackboard: (id, path, upload) => `Flooding_s${id}_attempt_2026-11-0${upload}-10-15-00_${path}`,
  canvas: (id, path, upload, i) => {
    const suffix = upload === 1 ? '' : id % 2 ? '-2' : `-${UUID}`;
    return `s${id}_${id}_${100 * upload + i}_${path.replace(/(?=\.\w+$)/, suffix)}`;
  },
};
const [FLAT, WITH_HISTORY] = [/blackboard|canvas/, /brightspace|teams|blackboard/];

type Student = typeof student extends fc.Arbitrary<infer T> ? T : never;

function filesOf(layout: string, id: number, its: Student): [string, string][] {
  const folder = FLAT.test(layout) ? '' : its.folder;
  const work = (answer: string, helper: string): Upload => ({
    [`${folder}flood.py`]: algorithm(answer),
    [`${folder}util.py`]: helper,
  });
  const uploads: Upload[] = [
    its.earlier && WITH_HISTORY.test(layout) ? work(its.earlier, 'least = max') : {},
    Object.assign(work(its.answer, 'least = min'), ...its.harmless, ...its.lookalikes),
  ];
  return uploads.flatMap((files, upload) =>
    Object.entries(files)
      .filter(([path]) => !(FLAT.test(layout) && path.includes('/')))
      .map(([path, text], i): [string, string] => [
        LAYOUTS[layout]!(id, path, upload + 1, i),
        text,
      ]),
  );
}

/** Grades an archive whose files have arbitrary modification times. */
async function grade(entries: [string, string][], days: number[], isSingle: boolean) {
  const mtime = (i: number) => new Date(2026, 5, days[i % days.length]);
  const dated = entries.map(([path, text], i) => [path, [bytesOf(text), { mtime: mtime(i) }]]);
  const disk = new MemoryFiles([['in.zip', zipSync(Object.fromEntries(dated))]]);
  const files = await listSubmittedFiles(disk, 'in.zip');
  const reading = () => new Reading();
  const work = gradeClass(
    { ...ASSIGNMENT, variants: [ASSIGNMENT.parts] },
    { files, name: 'in', isSingle, reading, runTests },
  );
  for (;;) {
    const step = await work.next();
    if (step.done) return step.value;
  }
}

const days = fc.array(fc.integer({ min: 1, max: 28 }), { minLength: 1 });
const layouts = fc.constantFrom(...Object.keys(LAYOUTS));

slowLaw([layouts, fc.array(student, { minLength: 2, maxLength: 3 }), days], {
  numRuns: draws(600),
})(
  'with any folder layout and extra files, only a correct answer earns the points',
  async (layout, all, times) => {
    const students = layout === 'single' ? all.slice(0, 1) : all;
    const entries = students.flatMap((its, i) => filesOf(layout, i + 1, its));
    const book = await grade(entries, times, layout === 'single');
    expect(book.students).toHaveLength(students.length);
    for (const [i, { answer, lookalikes }] of students.entries()) {
      const isDoubtful = answer === 'wrong' && lookalikes.length > 0;
      const allowed = answer === 'right' ? [POINTS] : isDoubtful ? [0, undefined] : [0];
      expect(allowed).toContain(pointsOf(book.students[i]!.grades[0]!));
    }
  },
);

law([student, days], { numRuns: draws(300) })(
  "one student's folder never totals more than the maximum, even if it is read as a class",
  async (its, times) => {
    const book = await grade(filesOf('single', 1, its), times, false);
    const { total, findings = [] } = gradingAnswer(book, 'in');
    const rows = findings.map((it) => it.score!().points);
    expect(total ?? rows.reduce((a, b) => a + b)).toBeLessThanOrEqual(POINTS);
    expect(structuredClone(findings)).toHaveLength(rows.length);
  },
);
