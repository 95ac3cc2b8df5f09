import fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatExecution, textbook } from '../../../src/index.js';
import { shareOf } from '../../../src/topics/teaching/points.js';
import { draws, slowLaw } from '../../law.js';
import { graded, SHEET } from './graded.js';

const MODEL = { n: 3, f: 1, rounds: 1 };
const PROOF = [...textbook(MODEL)];
const EXECUTIONS = PROOF.map(({ execution }) => formatExecution(execution));
const LINES = PROOF.map(({ witness }, i) => `${i > 0 ? `~p${witness} ` : ''}${EXECUTIONS[i]}`);

const anyLanguage = fc.constantFrom('en', 'de');

/** Every count in the feedback, apart from those of points. */
const COUNT =
  /(\d+) of (\d+) (?:required )?(?:link|line|step)|: (\d+) von (\d+)(?:\.| verlangten)/g;
const ALL_OR_NOTHING = /Only a fully correct answer|nur für eine vollständig richtige/;

async function gradeProof(lines: readonly string[], part: object, language = 'en') {
  const parts = [{ name: 'proof', points: 100, model: MODEL, validity: 'weak', ...part }];
  const assignment = { format: 'sameview/assignment', version: 1, title: 'T', parts };
  const files = {
    'hw.json': JSON.stringify(assignment),
    'in/ada/proof.chain': `n=3 f=1\n${lines.join('\n')}\n`,
  };
  const { totals, text } = await graded(
    files,
    `grade hw.json in --feedback out --language ${language}`,
  );
  expect(totals).toHaveLength(1);
  return { points: totals[0], feedback: text('out/ada.md') };
}

function expectCountToGiveScore(feedback: string, points: number | null | undefined): void {
  const scores = [...feedback.matchAll(COUNT)].map((match) => {
    const [right, all] = match.slice(1).filter(Boolean);
    return shareOf(100, Number(right) / Number(all));
  });
  if (points === null || points === 100) {
    expect(scores).toEqual([]);
  } else if (ALL_OR_NOTHING.test(feedback)) {
    expect(points).toBe(0);
  } else if (points !== 0 || scores.length > 0) {
    expect(scores, feedback).toEqual([points]);
  }
}

const anySlip = fc.tuple(
  fc.nat(),
  fc.constantFrom<(line: string) => readonly string[]>(
    () => [],
    (line) => [line, line.replace(/^(?=\d)/, '~ ')],
    (line) => [line.replace(/~p\d/, '~')],
    (line) => [line.replace(/~p\d/, '~p1')],
    (line) => [line.replace(/\b[01](?=[01]+\b)/, (input) => `${1 - Number(input)}`)],
  ),
);
const anySlips = fc.array(anySlip, { minLength: 1, maxLength: 3 });

type Slip = readonly [place: number, edit: (line: string) => readonly string[]];

function withSlips(lines: readonly string[], slips: readonly Slip[]): readonly string[] {
  return slips.reduce(
    (edited, [place, edit]) =>
      edited.flatMap((line, i) => (i === place % edited.length ? edit(line) : line)),
    lines,
  );
}

const anyPart = fc.record({
  partial: fc.constantFrom(true, true, false),
  witnesses: fc.boolean(),
  links: fc.constantFrom(undefined, 20),
});

slowLaw([anySlips, fc.integer({ min: 4, max: 24 }), anyPart, anyLanguage], { numRuns: draws(400) })(
  'the count in the feedback on a proof gives its score',
  async (slips, length, part, language) => {
    const answer = withSlips(LINES.slice(0, length), slips);
    const { points, feedback } = await gradeProof(answer, part, language);
    expectCountToGiveScore(feedback, points);
  },
);

const anyExercise = fc.constantFrom('witness', 'missing', 'continue', 'mistake', 'view');

slowLaw([anySlips, fc.nat(99), anyExercise, anyLanguage], { numRuns: draws(200) })(
  'the count in the feedback on a worksheet gives its score',
  async (slips, seed, exercise, language) => {
    const sheet = `-n 4 -f 1 --exercises ${exercise} --points 100 --partial --language ${language}`;
    const key = await graded(
      {},
      `worksheet --seed ${seed} --edition 2 ${sheet} --solution --format form`,
    );
    const lines = key.stdout.trim().split('\n');
    const start = lines.findIndex((line) => /^\d/.test(line));
    const answer = [...lines.slice(0, start), ...withSlips(lines.slice(start), slips)];

    const files = { 'in/ada/answers.txt': answer.join('\n') };
    const { totals, text } = await graded(
      files,
      `grade ${seed} in --edition 2 ${sheet} --feedback out`,
    );
    expect(totals).toHaveLength(1);
    expectCountToGiveScore(text('out/ada.md'), totals[0]);
  },
);

const UNNAMED = [EXECUTIONS.join('\n~ ')];
const IS_TOLD = 'The chain is valid and complete';

test.each([
  ['forwards', UNNAMED],
  ['backwards', [EXECUTIONS.toReversed().join('\n~ ')]],
  ['with variables', ['α^i = α_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}']],
])('a proof %s that lacks only its witnesses is told so', async (_, lines) => {
  for (const partial of [true, false]) {
    const { points, feedback } = await gradeProof(lines, { partial, witnesses: true });
    expect(points).toBe(partial ? null : 0);
    expect(feedback).toContain(IS_TOLD);
    expect(feedback.match(COUNT)).toBeNull();
  }
});

test.each([
  ['is unfinished', EXECUTIONS.slice(0, -1)],
  ['has an invalid link', EXECUTIONS.toSpliced(1, 4)],
])('a proof without witnesses that %s keeps its 0', async (_, executions) => {
  const part = { partial: true, witnesses: true };
  const { points, feedback } = await gradeProof([executions.join('\n~ ')], part);
  expect(points).toBe(0);
  expect(feedback).not.toContain(IS_TOLD);
});

test('a proof that lacks one witness keeps its partial credit', async () => {
  const lines = LINES.with(5, `~ ${EXECUTIONS[5]}`);
  const { points, feedback } = await gradeProof(lines, { partial: true, witnesses: true });
  expect(points).toBe(93.33);
  expect(feedback).toContain(IS_TOLD);
  expect(feedback).toContain('14 of 15 steps');
  expect(feedback).not.toContain('do not connect');
});

test('a form without witnesses keeps its 0, because naming them is the exercise', async () => {
  const { stdout: form } = await graded(
    {},
    `worksheet --seed 7 --edition 2 ${SHEET} --format form`,
  );
  const files = { 'in/ada/answers.txt': form.replaceAll('~p?', '~') };
  const { points } = await graded(files, `grade 7 in --edition 2 ${SHEET} --partial`);
  expect(points['ada']?.[0]).toBe(0);
});
