import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { CheckReport } from '../../../src/report/chain/check-report.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, law, premise } from '../../law.js';
import { draftsOf, LEMMAS, PROOFS } from './drafts.js';

/* Applies each offered edit, follows each named option, and tests what the hint has promised. */

async function reportsOn(text: string, options: string): Promise<readonly CheckReport[]> {
  const { stdout } = await sameview(`check - --json ${options}`, { stdin: text });
  const answer = JSON.parse(stdout);
  return answer.files ?? [answer];
}

/** A gap between two pieces is no error of a step. */
const isFalseStep = ({ code, message }: { code: string; message: string }) =>
  !code.startsWith('claim.') && !message.endsWith('are different executions');

/** Returns the promise that it has tested, if the first error makes one. */
async function expectKeptPromise(text: string, range: string): Promise<string | undefined> {
  const reports = await reportsOn(text, range);
  const error = reports.flatMap(({ diagnostics }) => diagnostics[0] ?? []).find(({ fix }) => fix);
  const [, promise, n, f] = PROMISE.exec(error?.hint ?? '') ?? [];
  if (!error?.fix || !promise) return undefined;

  const edited = editedLines(text.split('\n'), error.fix.edits).join('\n');
  const sizes = n === undefined ? range : `-n ${n} -f ${f ?? 1}`;
  const isProof = text.startsWith('sameview/proof');
  const lenient = promise.startsWith('The proof') || isProof ? '' : '--all --allow-gaps';
  for (const { verdict, diagnostics } of await reportsOn(edited, `${sizes} ${lenient}`)) {
    const errors = diagnostics.filter(isFalseStep);
    if (promise.startsWith('The proof')) expect(verdict, edited).toBe('accepted');
    else if (promise.startsWith('Every')) expect(errors, edited).toEqual([]);
    else if (hasOneStep(edited, error.at!.line)) {
      expect(
        errors.filter(({ at }) => at?.line === error.at!.line),
        edited,
      ).toEqual([]);
    }
  }
  return promise;
}

const PROMISE =
  /(The proof is then complete|(?:Every|This) step then holds)(?: for n=(\d+)(?:, f=(\d+))?)?/;

const hasOneStep = (text: string, line: number) =>
  text.split('\n')[line - 1]!.match(/[~≈]/g)?.length === 1;

const STATEMENTS = [
  ['n=4 f=1', 'α_j^i ~ α_{j+1}^i', 'α_{n-1}^i ~ β_{n-1}^i', 'β_j^i ~ β_{j-1}^i'],
  ['n=4 f=1', 'α^0 ~p1 α_1^0', 'α_2^1 ~ α_3^1', 'α_3^0 ~p1 β_3^0'],
  ['n=4 f=1', 'α_j^i ~ α_{j+1}^i'],
  ['n=4 f=1', 'α^i ~ α^{i+1}'],
];

/** An index that is far too large leaves no instance, which is an error at the first term. */
const withoutInstances = (lines: readonly string[]) =>
  lines.flatMap((line, at) =>
    Array.from(line.matchAll(/[+-]1\}/g), ({ index }) =>
      lines.with(at, `${line.slice(0, index)}+5}${line.slice(index + 3)}`),
    ),
  );

const damaged = (proof: readonly string[]) =>
  fc.oneof(
    fc.constantFrom(...draftsOf(proof).map(({ lines }) => lines)),
    fc.constantFrom(proof, ...withoutInstances(proof)),
  );

const general = fc
  .constantFrom(...STATEMENTS, PROOFS['one line'], PROOFS['own names'])
  .chain(damaged)
  .chain((lines) => fc.oneof(fc.constant(lines), ...(lines.length > 1 ? [damaged(lines)] : [])));
const drafts = fc.oneof(
  fc.tuple(general, fc.constantFrom('', '-n 3..5', '-n 4..7')),
  fc.tuple(damaged(PROOFS.plain), fc.constant('')),
);

law([drafts], { numRuns: draws(800) })(
  'each promise holds at every size',
  async ([lines, range]) => {
    premise(
      (await expectKeptPromise(['sameview/chain 1', ...lines].join('\n'), range)) !== undefined,
    );
  },
);

test.each([
  ['α^i ~ α^{i+5}', ''],
  ['α_2^0 ~ β_3^0', '-n 4..6'],
  ['α_3^0 ~p0 β_3^0', '-n 4..6'],
  ['α^0 ~p3 α_1^0', '-n 4..6'],
])('the hint for %s %s promises nothing false', async (statement, range) => {
  await expectKeptPromise(`sameview/chain 1\nn=4 f=1\n${statement}`, range);
});

test('a fix that completes a proof for only a part of a range names its size', async () => {
  const lines = PROOFS['one line'].with(1, PROOFS['one line'][1]!.replace('β_0^i', 'β_1^i'));
  const text = ['sameview/chain 1', 'n=4', ...lines.slice(1)].join('\n');
  expect(await expectKeptPromise(text, '-n 4..5 -f 1..2')).toBe('The proof is then complete');
});

test('a fix for a lemma is not called complete in a range that it does not complete', async () => {
  const text = LEMMAS.replace('p proposes 1', 'p proposes 0');
  expect(await expectKeptPromise(text, '-n 4 -f 1..2')).toBe('The proof is then complete');
  const oneRound = text.replace('if k = rounds', 'if k = 4 - 3');
  await expectKeptPromise(oneRound, '-n 4 -f 1..2');
});

test.each([
  ['n=3 f=1\n000 ≈ 111', '', '--allow-gaps'],
  ['n=3 f=1\n000 ≈ 100', '', '--claim similar --allow-gaps'],
  ['n=3 f=1\n000 ≈ 100', '--allow-gaps', '--claim similar'],
  ['n=3 f=1\n000 ~ 000 p0@1', '--hints few', undefined],
  ['n=3 f=1\n000 ~ 000 p0@1-p2', '--hints few', '--claim similar'],
  ['n=4 f=2 rounds=1\n0000 ≈ 1111', '', '--claim similar --allow-gaps'],
])('for %s with "%s", the hint names %s, with which it passes', async (lines, given, named) => {
  const stdin = `sameview/chain 1\n${lines}`;
  const { stdout } = await sameview(`check - ${given}`, { stdin });
  expect(/, add (--.*)/.exec(stdout)?.[1]).toBe(named);
  const { exit } = await sameview(`check - ${given} ${named ?? ''}`, { stdin });
  expect(exit).toBe(named ? 0 : 1);
});

test('a statement without a clause is not told that nothing satisfies its clause', async () => {
  const [report] = await reportsOn('sameview/chain 1\nn=3 f=1\nβ_j^i ~ β_{j+3}^i', '--hints few');
  expect(JSON.stringify(report)).toContain('no instance');
  expect(JSON.stringify(report)).not.toContain('clause');
});

test.each(['Proof of theorem:\n000', '000\n~p1 000 p0@1-p2 (p2 misses it)', '000\n?!'])(
  'the hint for the unreadable line in %j mentions comments, and offers no edit',
  async (lines) => {
    const [report] = await reportsOn(`sameview/chain 1\nn=3 f=1\n${lines}`, '');
    expect(report!.diagnostics[0]!.hint).toContain('start a comment with #');
    expect(report!.diagnostics[0]!.fix).toBeUndefined();
  },
);

test('draw explains a false ≈ by the lack of a chain', async () => {
  const stdin = 'sameview/chain 1\nn=3 f=1 rounds=2\n000 ≈ 111';
  const { stderr } = await sameview('draw - --format svg', { stdin });
  expect(stderr).toContain('step 1 is false, because no chain connects its executions');
});

test.each([
  ["'000 ~ 100'", '-n 3 -f 1'],
  ["'0000 p0@2 ≈ 1000 p0@2'", '-n 4 -f 2'],
  ["'000 ~ 100' -r 5", '-n 3 -f 2'],
  ["'0000 p0@1 p1@1 ~ 1000 p0@1 p1@1'", '-n 4 -f 2'],
])('check %s infers %s', async (line, size) => {
  expect((await sameview(`check ${line}`)).stderr).toContain(`the chain is read with ${size}`);
});
