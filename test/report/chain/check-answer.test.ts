import { expect, test } from 'vitest';
import { Checker } from '../../../src/kernel/chain/checker.js';
import { judge } from '../../../src/proof/verdict/judge.js';
import {
  describeFault,
  describeFirstFault,
  describeProven,
} from '../../../src/report/chain/check-answer.js';
import { withVerdict } from '../../../src/report/chain/judged-answer.js';
import { PLAIN } from '../../../src/report/style.js';
import { x } from '../../notation.js';

const MODEL = { n: 3, f: 1, rounds: 1 };
const diagnostic = { code: 'link.no-witness', at: undefined, message: 'p2 differs' } as const;

test('an accepted chain has the same conclusion in the text, the JSON and the findings', () => {
  const checker = new Checker(MODEL);
  checker.push(x('000'), undefined);
  checker.push(x('000 p0@1-p2'), 1);
  const verdict = checker.verdict();
  if (verdict.kind !== 'accepted') throw new Error('this chain holds');
  const report = describeProven('a.chain', verdict);
  const conclusion = String(report.text({ style: PLAIN, verdict: 'accepted' }))
    .replace('accepted: ', '')
    .trimEnd()
    .replace('\n', '. ');
  expect(report.data).toMatchObject({ links: 1 });
  expect(report.data).toMatchObject({ conclusion: expect.stringContaining(conclusion) });
  expect(report.findings).toEqual([{ source: 'a.chain', conclusion }]);
});

test.each([
  [
    { kind: 'invalid', expected: 'a proof' },
    'invalid',
    'invalid: could not read the input as a proof; nothing is proven',
  ],
  [{ kind: 'incomplete' }, 'incomplete', 'incomplete: nothing is proven'],
  [{ kind: 'rejected', model: MODEL, links: 0 }, 'fails', 'rejected: link 1 is invalid'],
  [
    { kind: 'rejected', model: MODEL, links: 2 },
    'fails',
    'rejected: link 3 is invalid (links 1 and 2 are valid)',
  ],
] as const)('the result %j is reported with the outcome %s', (result, outcome, words) => {
  const found = { ...result, file: 'a.chain', diagnostic };
  const description =
    found.kind === 'rejected' ? describeFirstFault(found, undefined) : describeFault(found);
  const evidence = { kind: result.kind };
  const report = withVerdict(description, { evidence, goal: {}, verdict: judge(evidence, {}) });
  expect(report.outcome).toBe(outcome);
  expect(report.text?.({ style: PLAIN })).toBe(`a.chain: link.no-witness: p2 differs\n${words}\n`);
  expect(report.data).toMatchObject({ verdict: result.kind, diagnostics: [diagnostic] });
  expect(report.findings).toEqual([{ source: 'a.chain', diagnostic }]);
});
