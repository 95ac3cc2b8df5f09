import fc from 'fast-check';
import { expect } from 'vitest';
import { diagnose } from '../../../src/app/language-server/diagnose.js';
import { verdictOf } from '../../../src/app/playground/result/verdict.js';
import { checkSource } from '../../../src/explorer/editing/check-source.js';
import { check, verify } from '../../../src/index.js';
import { sameview } from '../../app/cli/sameview.js';
import { expectHints, hintsIn, hintsInEditor, hintsOnPage } from '../../explorer/hints.js';
import { draws, law } from '../../law.js';

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;

const HEADER = 'sameview/chain 1\nn=3 f=1 rounds=1\n';
const ONE_INPUT = 'α^i ~ α_1^i ~ α_2^i ~ β_2^i ~ β_1^i ~ α^{i+1}';
const BACKWARDS = (await generated('-n 3 -f 1 --between 111 000')).replace(/#.*/g, '');

const PROOFS = [
  BACKWARDS,
  `${HEADER}α^0\n≈ α^1\n≈ α^n\n`,
  `${HEADER}α^i = α_0^i ~ α_1^i ~ α_2^i ~ β_2^i ~ β_1^i ~ β_0^i = α^{i+1}\n`,
  `${HEADER}α_j^i ~ α_{j+1}^i\nα_{n-1}^i ~ β_{n-1}^i\nβ_{j+1}^i ~ β_j^i\n`,
  HEADER + [2, 0, 1].map((i) => `${ONE_INPUT.replaceAll('i', `${i}`)}\n`).join(''),
  ...(await Promise.all(
    [
      '-n 3 -f 1',
      '-n 2 -f 0',
      '-n 4 -f 2 -r 1',
      '-n 3 -f 2 -r 1',
      '-n 4 -f 2 --format proof',
      '-n 4 -f 2 -r 1 --format proof',
      '-n 3 -f 1 --format json',
      '-n 3 -f 1 --format ndjson',
      '-n 3 -f 1 --failures send-omission',
      '-n 3 -f 1 --failures byzantine',
      '-n 3 -f 1 --problem commit',
      '-n 4 -f 2 --deadline 1,2,3',
      '-n 3 -f 1 --agreement 2',
    ].map(generated),
  )),
];

type Edit = (lines: string[], index: number) => string[];

/** The first two lines stay, so that the text is a file for the library too. */
const EDITS: Readonly<Record<string, Edit>> = {
  keep: (lines) => lines,
  truncate: (lines, index) => lines.slice(0, index),
  'drop a line': (lines, index) => lines.toSpliced(index, 1),
  'drop the start': (lines, index) =>
    lines.toSpliced(2, index - 1, `${lines[index]}`.replace(/^~\S*/, '')),
  'add a second proof': (lines) => ['000 ~ 111', ...lines],
  'raise f': (lines) =>
    lines.map((line) => line.replace(/\b(f=|"f": ?)(\d)/, (_, key, f) => `${key}${+f + 1}`)),
  'raise n': (lines) =>
    lines.map((line) => line.replace(/\b(n=|"n": ?)(\d)/, (_, key, n) => `${key}${+n + 1}`)),
  'leave a gap': (lines, index) =>
    lines.toSpliced(index, 2, `${lines[index + 1] ?? ''}`.replace(/^~\S*/, '≈')),
  'remove a sign': (lines, index) => lines.with(index, `${lines[index]}`.replace(/^~\S*/, '')),
  'change a witness': (lines, index) => lines.with(index, `${lines[index]}`.replace('p1', 'p2')),
  mistype: (lines, index) => lines.with(index, `${lines[index]}`.replace('@', '@@')),
};

const edit = fc.tuple(fc.constantFrom(...Object.keys(EDITS)), fc.nat());

const text = fc
  .tuple(fc.constantFrom(...PROOFS), fc.array(edit, { minLength: 1, maxLength: 2 }))
  .map(([proof, edits]) => {
    let lines = proof.trimEnd().split('\n');
    for (const [name, place] of edits) {
      const index = 2 + (place % Math.max(1, lines.length - 2));
      lines = index < lines.length ? (EDITS[name]?.(lines, index) ?? lines) : lines;
    }
    return `${lines.join('\n')}\n`;
  });

const WORD = /^(accepted|sketch|unfinished|rejected|incomplete|invalid): /m;
const MODEL_ERROR = /^(model\.|proof\.no-model$)/;
const EXIT_CODES = {
  accepted: 0,
  sketch: 0,
  unfinished: 1,
  rejected: 1,
  invalid: 2,
  incomplete: 3,
};

async function commandVerdict(line: string, stdin: string) {
  const printed = await sameview(line, { stdin });
  const { exit, stdout } = await sameview(`${line} --json`, { stdin });
  const data = JSON.parse(stdout);
  const report = data.files?.[0] ?? data;

  // A file without a valid model gives a usage error, which has no verdict line.
  if (report.shortfalls && !MODEL_ERROR.test(report.diagnostics[0]?.code)) {
    expect(WORD.exec(printed.stdout)?.[1]).toBe(report.verdict);
  }
  expect([printed.exit, exit]).toEqual(Array(2).fill(EXIT_CODES[report.verdict as 'accepted']));
  const hints = hintsIn(printed.stdout + printed.stderr);
  return { exit, data, hints, word: report.verdict, shortfalls: report.shortfalls ?? [] };
}

const WITHOUT_MODEL = (await generated('-n 4 -f 2 --format proof')).replace(/^n=.*\n/m, '');
const ALMOST_COMMIT =
  'sameview/chain 3\nn=3 f=1 rounds=1 validity=commit uniform=1\n' +
  '111 p2@1\n~p1 111 p2@1-p1\n~p0 111\n';
/** No option makes `check` accept this sketch, because it misses a deadline. */
const LATE_SKETCH =
  'sameview/chain 3\nn=3 f=1 rounds=1 validity=proposed deadline=1,2\n000\n≈ 111\n';
const examples: [string][] = [[WITHOUT_MODEL], [ALMOST_COMMIT], [LATE_SKETCH]];
const forEveryText = law([text], { numRuns: draws(2400), examples });

/** Many edits change nothing or ignore their place, so the same text is often drawn again. */
const passed = new Set<string>();

forEveryText('every interface gives the same verdict', async (stdin) => {
  if (!passed.has(stdin)) {
    await expectOneVerdict(stdin);
    passed.add(stdin);
  }
});

async function expectOneVerdict(stdin: string): Promise<void> {
  const { word, shortfalls, exit, data, hints } = await commandVerdict('check -', stdin);
  expect(shortfalls.length > 0).toBe(word === 'unfinished');
  expect((await commandVerdict('verify -', stdin)).word).toBe(word);

  for (const library of [check, verify]) {
    const result = await library(stdin);
    expect(result).toMatchObject({ verdict: word, verified: word === 'accepted' });
    expect(result.provesBound).toBe(word === 'accepted');
  }

  const inEditors = shortfalls.join() === 'ends' ? ['valid so far', word] : [word];
  const badge = verdictOf({ exit, data, findings: [] });
  expect([...inEditors, ...(data.shortfalls ? [] : ['error'])]).toContain(badge);

  const format = /^sameview\/(chain|proof)/m.exec(stdin)?.[1] as 'chain' | 'proof' | undefined;
  if (format === undefined || data.shortfalls === undefined) {
    return;
  }

  const { signal } = new AbortController();
  const source = { file: `mine.${format}`, text: stdin, line: '' };
  const edited = await checkSource(source, signal);
  expect(inEditors).toContain(edited.verdict);
  expectHints(await hintsInEditor(edited), hints);
  expectHints(await hintsOnPage(stdin), hints);

  const findings = (await diagnose(stdin, format, signal)).filter(({ code }) => code !== 'guess');
  expect(findings.length === 0).toBe(word === 'accepted');
  expect(findings.some(({ isShortfall }) => isShortfall)).toBe(word === 'unfinished');

  const terminal = await sameview('explore - --terminal', { stdin });
  const status = /\| (accepted|unfinished|rejected)\b/.exec(terminal.stdout.replaceAll('\n', ' '));
  expect((status ?? WORD.exec(terminal.stderr))?.[1]).toBe(word);

  const expanded = await sameview('expand -', { stdin });
  const hasNote = /^note: .*(unfinished|sketch|rejected)/m.test(expanded.stderr);
  expect(expanded.exit === 0 && !hasNote).toBe(word === 'accepted');
}
