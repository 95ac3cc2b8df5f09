import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { Interrupted } from '../../../../src/app/cli/io.js';
import { run } from '../../../../src/app/cli/run.js';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder } from '../../../folder.js';
import { testIo } from '../../../io.js';
import { thoroughTest } from '../../../law.js';
import { WAIT } from '../../../wait.js';
import { algorithmFile } from './algorithm-files.js';

const folder = sharedFolder();
const algorithm = (name: string, change: string) => algorithmFile(folder, name, change);

test('--why shows both executions of the link at which the decision changes', async () => {
  const { stdout } = await sameview('refute floodset -n 4 -f 2 -r 2 --why');
  expect(stdout).toContain('p2 has the same view in both executions');
  expect(stdout).toMatch(/^ {2}before {2}1110 p0@2:p1 p3@1:p0 {2}p1:0 p2:1 {2}← violation$/m);
  expect(stdout).toMatch(/^ {2}after {3}1110 p0@2 p3@1:p0 {5}p1:1 p2:1$/m);
  expect(stdout).toMatch(/no crash or lost message can be removed/);
});

test('--json reports the violated property, the counterexample and how it was found', async () => {
  const { exit, stdout } = await sameview('refute floodset -n 4 -f 2 -r 2 --json');
  expect(exit).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    verdict: 'refuted',
    model: { n: 4, f: 2, rounds: 2 },
    property: 'agreement',
    found: { method: 'proof', runs: '9' },
    tipping: {
      links: '148',
      index: '126',
      witness: 2,
      before: { execution: '1110 p0@2:p1 p3@1:p0' },
    },
    counterexample: { decisions: [null, { value: 0, round: 2 }, { value: 1, round: 2 }, null] },
    shrunk: { minimal: true },
  });
});

test.each([
  ['own-value', /^The algorithm decides before its last round: p0 would decide \d after round 0/m],
  [
    'changes',
    /^The algorithm changes its decision: p0 decides 0 after .*Only the first decision counts/m,
  ],
])(
  'the report notes that it ignores an early or changed decision (algorithm "%s")',
  async (name, said) => {
    const changing =
      'early: true, rounds: () => 2, init: () => 0, receive: (own) => own + 1, ' +
      'decide: (own) => (own === 2 ? 1 : 0)';
    const file = name === 'changes' ? algorithm(name, changing) : name;
    const { stdout } = await sameview(
      `refute ${file} -n 3 -f 1 -r 2 --exhaustive --property agreement --property uniform`,
    );
    expect(stdout).toMatch(said);
  },
);

test('a mistyped property gets a suggestion', async () => {
  const { exit, stderr } = await sameview('refute floodset -n 3 -f 1 --property agrement');
  expect(exit).toBe(2);
  expect(stderr).toMatch(/unknown property "agrement"\n.*did you mean "agreement"\?/);
});

test('an exhaustive search of a huge model stops at --limit and claims no proof', async () => {
  const { exit, stdout } = await sameview(
    'refute floodset -n 31 -f 1 -r 1 --property validity --exhaustive --limit 5',
  );
  expect(exit).toBe(3);
  expect(stdout).toMatch(/as far as the search got \(3 states\)\. This is not a proof/);
});

test('uniform agreement is checked only on request', async () => {
  const line = 'refute early-floodset -n 3 -f 2 --exhaustive --property';
  expect((await sameview(`${line} agreement`)).exit).toBe(0);
  const { exit, stdout } = await sameview(`${line} all --why`);
  expect(exit).toBe(1);
  expect(stdout).toMatch(
    /violates uniform agreement in [\s\S]*\nAn exhaustive search found it after [\d,]+ states\./,
  );
  expect(stdout).toMatch(
    /uniform agreement: p1 decides 0 \(and crashes in round 2\) and p2 decides 1/,
  );
});

test('the report ends with the Reproduce line, and --why lists the methods tried', async () => {
  const line = 'refute own-value -n 3 -f 1 -r 1';
  expect((await sameview(line)).stdout).toMatch(/\nReproduce: .*\n$/);
  expect((await sameview(`${line} --why`)).stdout).toMatch(
    /has no failures\.\n\nWhat was tried, in order:\n {2}1\. the lower/,
  );
});

test('a diagram shows only the messages that were sent, even when it wraps', async () => {
  const { stdout } = await sameview('run rotating-coordinator 01111 -f 4 -r 14');
  expect(stdout).toContain('round 14');
  const { trace } = JSON.parse(
    (await sameview('run rotating-coordinator 01111 -f 4 -r 14 --trace --json')).stdout,
  );
  expect(stdout.match(/●(?! sent)/g)).toHaveLength(
    JSON.stringify(trace).match(/"sends":\[\{/g)!.length,
  );
});

test('an unmet reachability ("sometimes") check fails even with --accept-unproven', async () => {
  const file = algorithm('idle', "checks: [{ kind: 'sometimes', name: 'x', holds: () => false }]");
  const line = `refute ${file} -n 2 -f 1 --property validity --accept-unproven`;
  expect(await sameview(line)).toMatchObject({
    exit: 1,
    stdout: expect.stringMatching(/^not reached/),
  });
});

test('with many processes only those that break the property are shown', async () => {
  const { stdout } = await sameview('refute floodset -n 21 -f 19 -r 19 --shrink 0');
  expect(stdout).toMatch(/p19 +input 1 +decides 1 after round 19\n {2}and 19 more processes/);
  expect(Math.max(...stdout.split('\n').map((it) => it.length))).toBeLessThan(420);
});

test('--smallest finds the smallest n, or says that there is no smaller one', async () => {
  const file = algorithm('votes', "rounds: (n, f) => f, name: 'votes'");
  expect((await sameview(['refute', file, '-n', '5', '-f', '3', '--smallest'])).stdout).toMatch(
    /has n=2, f=1\.\n\n.*n=2 processes/,
  );
  expect((await sameview('refute floodset -n 3 -f 1 -r 1 --smallest')).stdout).toMatch(
    /No counterexample was found for a smaller n or f\.\n/,
  );
});

test.each([
  ['-n 3 -f 1 --coin 0.9', 2, 'parameter named coin'],
  ['-n 5 -f 2 -r 1 --agreement 2', 1, 'violates 2-set agreement'],
  ['-n 4 -f 2 -r 2 --agreement 2', 0, 'satisfies 2-set agreement'],
])('refute floodset %s exits with %i and prints "%s"', async (options, code, words) => {
  const { exit, stdout, stderr } = await sameview(`refute floodset ${options}`);
  expect([exit, stdout + stderr]).toEqual([code, expect.stringContaining(words)]);
});

test('an algorithm that never returns is stopped after --timeout', async () => {
  const file = algorithm('loops', 'send: () => { for (;;); }');
  const { exit, stdout, stderr } = await sameview(`refute ${file} -n 3 -f 1 --timeout 1`);
  expect({ exit, stdout }).toEqual({ exit: 2, stdout: '' });
  expect(stderr).toContain(
    'algorithm.time: send for p0 in round 1 in execution 000 exceeded the time limit',
  );
});

test('an algorithm’s console output goes to standard error', async () => {
  const file = algorithm('prints', "init: (p, n, f, input) => (console.log('hello'), input)");
  const { stdout, stderr } = await sameview(['refute', file, '-n', '3', '-f', '1', '--json']);
  expect(() => JSON.parse(stdout)).not.toThrow();
  expect(stderr).toMatch(/^hello\n/);
});

test('an algorithm cannot print terminal or CI commands, even in separate chunks', async () => {
  const file = algorithm(
    'controls',
    `init: (p, n, f, input) => {
        for (const chunk of [':', ':error::no', '\\n', '\\u001bc']) process.stdout.write(chunk);
        return input;
      }`,
  );
  const { stderr } = await sameview(['refute', file, '-n', '3', '-f', '1']);
  expect(stderr).toMatch(/^∷error::no\n␛c::error::no\n/);
});

test('Ctrl-C stops refute even if the algorithm is in an infinite loop', async () => {
  const abort = new AbortController();
  const begun = join(folder, 'begun');
  const file = algorithm(
    'endless',
    `init: () => { process.getBuiltinModule('fs').writeFileSync('${begun}', ''); for (;;); }`,
  );
  const refuted = sameview(['refute', file, '-n', '3', '-f', '1'], { signal: abort.signal });
  await vi.waitUntil(() => existsSync(begun), WAIT);
  abort.abort(new Interrupted());
  expect((await refuted).exit).toBe(130);
});

test('a terminal shows progress, and Ctrl-C prints how far the search got', async () => {
  const abort = new AbortController();
  const io = testIo({ signal: abort.signal, stderrIsTerminal: true });
  const line = 'refute floodset -n 5 -f 3 --random --limit 1000000000';
  const refuted = run(line.split(' '), io);
  await vi.waitUntil(() => / [1-9][\d,]* executions, /.test(io.written.stderr), WAIT);
  abort.abort(new Interrupted());
  expect(await refuted).toBe(130);
  expect(io.written.stderr).toMatch(
    /interrupted: no counterexample found after [\d,]+ executions$/m,
  );
});

test('Ctrl-C lists the stages that had passed in the child process', async () => {
  const abort = new AbortController();
  const io = testIo({ signal: abort.signal, stderrIsTerminal: true });
  const refuted = run('refute floodset -n 20 -f 12 --exhaustive'.split(' '), io);
  await vi.waitUntil(() => /exhaustive search: [\d,]+ steps/.test(io.written.stderr), WAIT);
  abort.abort(new Interrupted());
  expect(await refuted).toBe(130);
  expect(io.written.stderr).toMatch(/stages had passed:\n {2}\d+ random executions\n$/);
  expect(io.written.stdout + io.written.stderr).not.toContain('proven');
});

test('a mutated global variable is reported, unless --assume-stateless is set', async () => {
  const file = join(folder, 'counting.mjs');
  writeFileSync(
    file,
    `let calls = 0;
    console.log('loaded');
    export const rounds = (n, f) => f + 1, init = (p, n, f, input) => input, send = (own) => own;
    export const receive = (own, _, inbox) => Math.min(own, ...inbox.map((it) => it.message));
    export const decide = (own) => (calls++, own);`,
  );
  expect(await sameview(`refute ${file} -n 3 -f 1 --why`)).toMatchObject({
    exit: 0,
    stdout: expect.stringContaining('changes calls'),
    stderr: 'loaded\n',
  });
  expect(await sameview(`refute ${file} -n 4 -f 2 --exhaustive --limit 99`)).toMatchObject({
    exit: 3,
    stdout: expect.stringMatching(/changes calls.*--assume-stateless/s),
  });
  expect(await sameview(`refute ${file} -n 4 -f 2 --assume-stateless`)).toMatchObject({
    exit: 0,
    stdout: expect.stringContaining('This assumes that no variable outside'),
  });
});

thoroughTest(
  'a search that runs out of memory does not blame a call of the algorithm',
  async () => {
    const { exit, stderr } = await sameview('refute eig -n 7 -f 3 --exhaustive --memory 32');
    expect(stderr).toMatch(
      /algorithm.memory: the search exceeded the memory limit in round \d of 4, after/,
    );
    expect(stderr).toContain('use a smaller n or f');
    expect(exit).toBe(2);
  },
);

test('--json includes the model and problem, and says where a search stopped', async () => {
  const { exit, stdout } = await sameview(
    'refute eig -n 4 -f 2 --exhaustive --limit 100 --validity weak --json',
  );
  expect(JSON.parse(stdout)).toMatchObject({
    setting: { n: 4, f: 2, rounds: 3, failures: 'crash', validity: 'weak' },
    coverage: { states: '100', stop: { round: 2 } },
  });
  expect(exit).toBe(3);
});
