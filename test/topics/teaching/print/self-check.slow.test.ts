import { expect, test } from 'vitest';
import { sameview } from '../../../../src/app/cli/index.js';
import { rotated, sampled, shuffled } from '../../../law.js';
import { graded } from '../graded.js';

/* A student's own check, as the worksheet prints it, is compared with `grade`. */

const SMALL = { n: 3, f: 1, rounds: 1 };
const PROOF = { name: 'answer1', text: 'Prove it.', model: SMALL };
const PART = { name: 'answer1', model: SMALL };

/** Every kind of task that prints a command. The ends of a part exist in both numberings. */
const TASKS: readonly (readonly [title: string, entry: object])[] = [
  ...['witness', 'missing', 'next', 'continue', 'shorter', 'detour'].map(
    (exercise) => [exercise, { exercise }] as const,
  ),
  ['proof', { exercise: 'proof', model: { n: 3 } }],
  ['two ends', { ...PART, from: '000', to: '100 p1@1-p2', witnesses: true }],
  ['a start and a length', { ...PART, from: '000', links: 3 }],
  ['only an end', { ...PART, to: '100' }],
  ['only a length', { ...PART, links: 15 }],
  ['a proof without witnesses', PROOF],
  ['a proof from all inputs 0', { ...PROOF, claim: 'bound', from: '000' }],
  ['a proof from all inputs 1', { ...PROOF, claim: 'bound', from: '111' }],
  ['a proof between reversed ends', { ...PROOF, claim: 'bound', from: '111', to: '000' }],
  ['standard validity', { ...PROOF, problem: 'consensus' }],
  ['commit', { ...PROOF, problem: 'commit', witnesses: true }],
  ['uniform consensus', { ...PROOF, problem: 'uniform-consensus' }],
  ['a deadline', { ...PROOF, deadline: [1, 1] }],
  ['three values', { ...PROOF, model: { ...SMALL, values: 3 } }],
  ['fewer rounds than crashes', { ...PROOF, model: { ...SMALL, f: 2 } }],
  ['omissions', { ...PROOF, model: { ...SMALL, failures: 'send-omission' } }],
];

const SETTINGS = ['en', 'de'].flatMap((language) => [0, 1].map((first) => ({ language, first })));

/** For each language, how a worksheet announces each requirement that its command cannot check. */
const LIMITS = {
  length: /cannot check.*maximum number of links|prüft nicht.*zu viele Schritte/,
  given: /cannot check.*executions are unchanged|prüft nicht.*unverändert/,
  described: /cannot check.*the one described|prüft nicht.*die beschriebene/,
};

const CASES = TASKS.flatMap(([title, entry], i) =>
  rotated(SETTINGS, i).map((setting) => ({ title, entry, ...setting })),
);

test.each(CASES)(
  'the printed command agrees with the grade for $title ($language, from p$first)',
  async ({ entry, language, first }) => {
    const seed = shuffled([...Array(50).keys()])[0];
    const worksheet = { seed, salt: 's', edition: 4, processes: 4, faulty: 1, language, first };
    const header = { format: 'sameview/assignment', version: 2, title: 'T' };
    const files = { 'hw.json': JSON.stringify({ ...header, worksheet, parts: [entry] }) };

    const sheet = await sameview('worksheet hw.json', { files });
    const key = await sameview('worksheet hw.json --solution --format form', { files });
    expect(sheet.exit, sheet.stderr).toBe(0);
    const [, command = ''] = /^sameview (check .* --hints few)$/m.exec(sheet.stdout) ?? [];
    const form = chainIn(sheet.stdout);
    const solution = chainIn(key.stdout);

    // The command gives away no execution.
    for (const [, , end = ''] of command.matchAll(/--(?:from|to) (["']?)(.*?)\1 --/g)) {
      expect(sheet.stdout.replace(command, '')).toContain(end);
    }

    const answers = [solution, form, ...mutantsOf(solution, first)];
    const submissions = answers.map((answer, i) => [`class/s${i}/answer1.chain`, answer]);
    const { points } = await graded(
      { ...files, ...Object.fromEntries(submissions) },
      'grade hw.json class',
    );
    expect(points['s0']).toEqual([1]);

    for (const [i, answer] of answers.entries()) {
      const checked = await sameview(command, { files: { 'answer1.chain': answer } });
      const details = `seed ${seed}: ${command}\n${answer}\n${checked.stdout}${checked.stderr}`;

      if (points[`s${i}`]?.[0] === 1) {
        expect(checked.exit, details).toBe(0);
        expect(checked.stdout, details).not.toMatch(/not the lower bound|the bound needs/);
      } else if (checked.exit === 0) {
        expect(isExcused(answer, solution, sheet.stdout), details).toBe(true);
      }
    }
  },
);

function chainIn(text: string): string {
  return /^sameview\/chain[^`]*/m.exec(text)?.[0] ?? '';
}

/** The execution on each line of a chain file. */
function executionsIn(chain: string): readonly string[] {
  return Array.from(chain.matchAll(/^(?:~\S* )?(\d.*)$/gm), ([, execution = '']) => execution);
}

/** Whether the worksheet says that its command cannot see how an answer differs from the key. */
function isExcused(answer: string, solution: string, sheet: string): boolean {
  const written = executionsIn(answer);
  const expected = executionsIn(solution);
  return (
    (LIMITS.length.test(sheet) && written.length > expected.length) ||
    (LIMITS.given.test(sheet) && written.join() !== expected.join()) ||
    (LIMITS.described.test(sheet) && written.at(-1) !== expected.at(-1))
  );
}

/** Variations of a right answer, all in its direction. Some of them are right too. */
function mutantsOf(solution: string, first: number): readonly string[] {
  const [header = '', body = ''] = solution.trimEnd().split('\n\n');
  const lines = body.split('\n');
  const chain = (steps: readonly string[], head = header): string =>
    `${head}\n\n${steps.join('\n').replace(/^~\S* /, '')}\n`;

  const ofWholeChain = [
    chain(lines, ''),
    chain(lines, header.replace(/ f=\d/, ' f=3')),
    chain(lines, header.replace(/rounds=\d/, 'rounds=0')),
    chain(lines, header.replace(/rounds=\d/, 'rounds=3')),
    chain(lines.slice(0, 1)),
    chain(lines.slice(0, -1)),
    chain(lines.slice(1)),
    chain([...lines, ...lines.slice(-1)]),
    chain(lines.map((line) => line.replace(/^~\S*/, '~'))),
    chain([...lines.slice(0, 1), `≈ ${executionsIn(solution).at(-1)}`]),
  ];
  const ofOneLine = lines.flatMap((line, i) => [
    chain(lines.toSpliced(i, 1)),
    chain(lines.toSpliced(i, 0, line)),
    chain(lines.slice(0, i + 1)),
    chain(
      lines.with(
        i,
        line.replace(/(?<=^| )\d/, (input) => `${1 - Number(input)}`),
      ),
    ),
    chain(lines.with(i, line.replace(/ p\d+[@!]\S*$/, ''))),
    ...['~', '≈', '~p?', ...[0, 1, 2].map((process) => `~p${process + first}`)].map((sign) =>
      chain(lines.with(i, line.replace(/^~\S*/, sign))),
    ),
  ]);
  return [...new Set([...ofWholeChain, ...sampled(shuffled(ofOneLine))])];
}
