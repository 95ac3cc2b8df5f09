import { expect, test } from 'vitest';
import { Interrupted } from '../../../../src/commands/framework/host/context.js';
import { sameview } from '../../../app/cli/sameview.js';
import { refuses } from '../../../commands/refuses.js';
import { ROOT } from '../../../folder.js';
import { slowTest } from '../../../law.js';

test.each([
  [
    'explore --slots 1 --crashes 0',
    0,
    /^safe: checked all 1,917 states and 4,599 trans.*1 command each\), 1 slot,/s,
  ],
  ['explore --break own-value --format svg', 1, '</svg>'],
  ['live --slots 1 --crashes 0 --break own-value', 1, 'not even safe'],
  ['live --limit 100', 3, 'incomplete: reached the state limit'],
  ['duel --format tikz', 0, 'tikzpicture'],
  ['duel --limit 25', 0, 'repeats the loop forever'],
  ['duel --limit 24', 3, /^incomplete: no loop was found in 24 actions/],
  ['schedules --count 200 --break skip-phase-1', 1, /^violated with seed \d+: agreement/],
  ['simulate --trials 2 --horizon 30', 0, 'from 0 to 30 delays'],
  ['simulate --trials 2 --format svg', 0, 'message delays'],
])(
  'the Multi-Paxos search "replicate %s" exits with %i and prints text matching %s',
  async (line, code, said) => {
    const { exit, stdout } = await sameview(`replicate ${line}`);
    expect(exit).toBe(code);
    expect(stdout).toMatch(said);
  },
);

test.each([
  ['duel', { prefix: { length: 11 }, loop: { length: 14 }, shift: 2 }],
  ['duel --limit 24', { outcome: { kind: 'limit' }, actions: 24 }],
  ['simulate --trials 2', { results: { length: 3 } }],
])('replicate %s --format json prints the result as JSON', async (line, data) => {
  const { stdout } = await sameview(`replicate ${line} --format json`);
  expect(JSON.parse(stdout)).toMatchObject(data);
});

test.each([
  ['explore --slots 1 --commands 1 --ballots 1', 0, 'title=safe::all [\\d,]+ states are safe'],
  [
    'explore --break skip-phase-1',
    1,
    'title=replication\\.unsafe::agreement: for slot 1, p0 learns',
  ],
  ['explore --limit 10', 3, 'title=replication\\.incomplete::'],
  ['live --slots 1 --ballots 1', 0, 'title=live::a stable leader decides'],
  ['live --limit 10', 3, 'title=replication\\.incomplete::'],
  ['schedules --count 5', 0, 'title=safe::5 random schedules are safe'],
  ['schedules --break small-quorums', 1, 'title=replication\\.unsafe::.*, with seed \\d+'],
])(
  'the search "replicate %s" exits with %i and prints the GitHub annotation %s',
  async (line, code, said) => {
    const { exit, stdout } = await sameview(`replicate ${line} --reporter github`);
    expect(exit).toBe(code);
    expect(stdout).toMatch(new RegExp(`^::(notice|error) file=Multi-Paxos,${said}[^\\n]*\\n$`));
  },
);

test('--reporter json writes the same as --format json', async () => {
  const line = 'replicate explore --slots 1 --ballots 1';
  const [one, other] = [
    await sameview(`${line} --reporter json`),
    await sameview(`${line} --format json`),
  ];
  expect(one.stdout).toBe(other.stdout);
});

test('a search is interrupted by Ctrl-C', async () => {
  const abort = new AbortController();
  abort.abort(new Interrupted('SIGINT'));
  expect((await sameview('replicate explore', { signal: abort.signal })).exit).toBe(130);
});

refuses('replicate explore', '', [
  ['x.json', 'too many arguments'],
  ['--servers 8', 'It must be from 1 to 7.'],
  ['--servers 2 --leaders 3', '--leaders 3 exceeds the number of servers (2)'],
  ['--slots 0', 'It must be from 1 to 99.'],
  ['--slots 1 --crashes 0 --format svg', 'no violation was found'],
  ['--break everything', 'Allowed choices are'],
]);

refuses('replicate live', '', [
  ['--format svg', 'Allowed choices are text, json'],
  ['--seed 3', "unknown option '--seed'"],
]);

refuses('replicate duel', '', [
  ['--servers 2', 'It must be from 3 to 20.'],
  ['--leaders 1', 'It must be from 2 to 6.'],
  ['--leaders 4', '--leaders 4 exceeds the number of servers (3)'],
  ['--limit 24 --format svg', 'no loop was found in 24 actions'],
  ['--no-symmetry', 'unknown option'],
]);

refuses('replicate schedules', '', [
  ['--format svg', 'Allowed choices are text, json, trace'],
  ['--count many', 'It must be a whole number'],
  ['--count 0', 'It must be from 1'],
  ['--slots 0', 'It must be from 1'],
  ['--crashes 3', "unknown option '--crashes'"],
]);

refuses('replicate simulate', '', [
  ['--trials 0', 'It must be from 1'],
  ['--format tikz', 'Allowed choices are text, json, svg'],
  ['--break own-value', "unknown option '--break'"],
]);

slowTest('a counterexample shows a proposal even if no other server receives it', async () => {
  const { stdout } = await sameview('replicate explore --break lowest-ballot --format svg');
  // p0 proposes a1 in ballot 1, where only it accepts the value, and again in ballot 3.
  expect(stdout.match(/>accept @[13]</g)).toHaveLength(2);
  const all = await sameview('replicate explore --break lowest-ballot --format svg --messages all');
  expect(all.stdout.match(/>accept a1</g)).toHaveLength(2);
});

test('a broken rule whose violation needs five servers is not simply called safe', async () => {
  const { stdout } = await sameview('replicate explore --break promise-not-raised --ballots 1');
  expect(stdout).toMatch(/^safe only at this size: .* needs five servers\.\n/);
  const [story] = /scenarios\/\S+/.exec(stdout)!;
  expect((await sameview(['replicate', ROOT + story])).stdout).toContain('violated: agreement');
});

test('if disabling a Paxos rule breaks nothing, a warning says it may still matter', async () => {
  const warning = 'This does not show that the rule is unnecessary';
  const line = 'replicate explore --slots 1 --ballots 1';
  expect((await sameview(`${line} --break promise-not-raised`)).stdout).toContain(warning);
  expect((await sameview(line)).stdout).not.toContain(warning);
  expect((await sameview('replicate explore --break own-value')).stdout).not.toContain(warning);
});
