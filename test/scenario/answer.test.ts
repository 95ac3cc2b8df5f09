import { expect, test } from 'vitest';
import { PLAIN } from '../../src/report/style.js';
import type { ReplayOptions } from '../../src/scenario/options.js';
import type { ReplayPlan } from '../../src/scenario/plan/plan.js';
import type { ReplayedScenario } from '../../src/scenario/replay/replay.js';
import { scenariosAnswer } from '../../src/scenario/report/answer.js';
import { scenarioText, titleOf } from '../../src/scenario/report/listing.js';
import { plannedOf, resultOf } from './results.js';

const planned = plannedOf();
const diagnostic = { code: 'claim.unproven', at: undefined, message: '' } as const;

const passed = { planned, differences: [], result: resultOf({}), seconds: 0, warnings: [] };
const differences = [{ kind: 'other', message: 'changed' }] as const;
const failed = { ...passed, differences };
const updated = { ...failed, update: { exit: 1 } };
const broken = [{ manifest: 'b/scenario.json', diagnostic }];
const warnings = [{ source: 'a', ...diagnostic }];

function answerFor(
  replayed: readonly ReplayedScenario[],
  { broken = [], warnings = [], ...options }: Partial<ReplayPlan & ReplayOptions>,
) {
  const plan = {
    scenarios: replayed.map(() => planned),
    broken,
    unchecked: [],
    skipped: [],
    warnings,
  };
  return scenariosAnswer({ plan, replayed, options, codes: {}, argv: [], shell: 'posix' });
}

test.each([
  ['all as expected: 1 scenario', 'holds', [passed], { strict: true }],
  ['1 of 2 scenarios failed', 'fails', [passed, failed], {}],
  ['2 of 3 scenarios failed', 'fails', [passed, failed], { broken }],
  ['1 of 2 scenarios failed', 'fails', [passed], { broken }],
  ['1 of 1 scenario failed', 'invalid', [], { broken }],
  ['updated: 1 of 2 scenarios', 'holds', [passed, updated], { update: true }],
  ['1 of 2 scenarios failed', 'fails', [failed, updated], { update: true }],
  ['all as expected: 1 scenario, with 1 warning', 'holds', [passed], { warnings }],
  [
    'failed because of warnings: 1 scenario, with 1 warning',
    'fails',
    [passed],
    { warnings, strict: true },
  ],
] as const)(
  'the last line "%s", the outcome "%s" and the report agree',
  (line, outcome, replayed, rest) => {
    const answer = answerFor(replayed, rest);
    expect(answer.outcome).toBe(outcome);
    expect(
      String(answer.text!({ style: PLAIN }))
        .split('\n')
        .at(-2),
    ).toBe(line);
    expect(answer.findings!.some((it) => 'diagnostic' in it)).toBe(outcome !== 'holds');
  },
);

test('the JSON and the report give each scenario its own verdict', () => {
  const { data, findings } = answerFor([passed, failed, updated], { warnings, strict: true });
  expect(data).toMatchObject({
    scenarios: [
      { differences: [], updated: undefined },
      { differences: ['changed'], updated: undefined },
      { differences: ['changed'], updated: true },
    ],
  });
  expect(findings).toMatchObject([
    { verdict: 'as expected' },
    { source: 'a/scenario.json', diagnostic: { code: 'scenario.differs' } },
    { verdict: 'as expected' },
    { name: '--strict', diagnostic: { code: 'claim.unproven' } },
  ]);
});

test.each([
  ['ok    a  T (0.0 s)\n', passed],
  ['FAIL  a  T (0.0 s)\n      changed\n', failed],
  ['new   a  T [expects exit code 1] (0.0 s)\n      changed\n', updated],
])('a scenario’s own lines are %j', (text, replayed) => {
  expect(scenarioText(replayed, 1, { style: PLAIN, shell: 'posix' })).toBe(text);
});

test.each([
  ['T', { exit: 0, result: { verdict: 'accepted' } }],
  ['T [expects exit code 1]', { exit: 1, result: { claim: 'similar' } }],
  ['T [expects an unfinished proof]', { json: { verdict: 'unfinished' } }],
  ['T [expects a refutation]', { result: { verdict: 'refuted' } }],
  ['T [expects a domino effect]', { exit: 1, json: { verdict: 'domino' } }],
  [
    'T [expects a rejection]',
    { json: { files: [{ verdict: 'unfinished' }, { verdict: 'rejected' }] } },
  ],
  ['T [expects an error]', { json: { files: [{ verdict: 'rejected' }, { verdict: 'invalid' }] } }],
])('the title is %j if a scenario expects %j', (title, update) => {
  expect(titleOf({ ...passed, update })).toBe(title);
});
