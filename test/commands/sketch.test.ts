import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { embeddedChain } from '../../src/explorer/embedded-chain.js';
import { checkChain } from '../../src/proof/check/check-chain.js';
import { judgeChain } from '../../src/proof/check/library.js';
import { checkFilled } from '../../src/similarity/connect/fill-gaps.js';
import { runToEnd } from '../../src/support/work.js';
import { sameview } from '../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../folder.js';
import { slowTest } from '../law.js';

const write = writerIn(sharedFolder());
const answers = sharedFolder();
const run = (line: string, stdin: string) => sameview(line, { stdin });
const report = async (options: string, text: string) => {
  const { exit, stdout } = await run(`check - --json ${options}`, text);
  return { exit, ...JSON.parse(stdout) };
};

const SLIDES = 'α^i = α_0^i ≈ α_{n-1}^i ~ β_{n-1}^i ≈ β_0^i = α^{i+1}';
const LATEX = String.raw`\[ \alpha^i = \alpha_0^i \approx \alpha_{n-1}^i \sim \beta_{n-1}^i
  \approx \beta_0^i = \alpha^{i+1}. \]`;
const MILESTONES = `α^0 ≈ 0000 p0@2 ≈ 0000 p0@2 p3@2 ~ 0000 p0@1-p3 p3@2 ≈ 0000 p0@1-p3
  ≈ 0000 p0@1 ~ 1000 p0@1 ≈ α^1 ~ … ~ α^n`;
const HEADER = 'sameview/chain 1\nn=3 f=1 rounds=1\n';

slowTest.each([
  ['-n 3 -f 1', 15, SLIDES],
  ['-n 4 -f 1', 28, SLIDES],
  ['-n 4 -f 1', 28, LATEX],
  ['-n 4 -f 2', 148, SLIDES],
  ['-n 4 -f 2', 148, MILESTONES],
  ['-n 50 -f 1', 4950, SLIDES],
] as const)('with %s, a sketch expands to a proof of %i links', async (model, links, text) => {
  expect(await report(model, text)).toMatchObject({
    exit: 1,
    verdict: 'unfinished',
    shortfalls: ['gap'],
    claim: 'similar',
    links,
  });
  expect((await run(`check - ${model} --allow-gaps`, text)).stdout).toMatch(/^sketch: /);
  const { stdout } = await run(`expand - ${model}`, text);
  expect(await report('--claim bound --require-witnesses', stdout)).toMatchObject({
    verdict: 'accepted',
    links,
  });
});

describe.each([
  ['α^0 ≈ α^n', 'link.no-witness'],
  ['000\n~ …\n~p1 111\n', 'claim.gap'],
])('the sketch %j', (text, code) => {
  test.each([
    '--claim bound',
    '--claim similar',
    '--from 000',
    '--to 111',
    '--require-witnesses',
    '--min-links 1',
    '--strict',
    '--hints few',
    '--all --claim bound',
    ...['github', 'sarif', 'junit', 'gradescope'].map((it) => `--reporter ${it}`),
  ])('passes %s only with --allow-gaps', async (options) => {
    const rejected = await run(`check - ${options}`, HEADER + text);
    expect(rejected).toMatchObject({
      exit: 1,
      stdout: expect.stringMatching(/is a gap|leaves out|fill 1 gap|this sketch does not/),
    });
    expect(rejected.stdout).not.toMatch(/p0@1|--between|expand/);
    const allowed = await run(`check - ${options} --allow-gaps`, HEADER + text);
    expect(allowed).toMatchObject({
      exit: 0,
      stdout: expect.not.stringMatching(/accepted|No algorithm/),
    });
  });

  test('never passes as a shard, in a result file or in judgeChain', async () => {
    for (const option of ['--shard 1/1', `--result '${write('result.json', '')}'`])
      expect((await run(`check - --allow-gaps ${option}`, HEADER + text)).exit).toBe(1);
    expect((await judgeChain(HEADER + text, {})).kind).toBe('faulty');
  });

  test('earns no points', async () => {
    const part = {
      name: 'proof',
      partial: true,
      model: { n: 3, f: 1, rounds: 1 },
      from: 'α^0',
      to: 'α^n',
    };
    const assignment = { format: 'sameview/assignment', version: 1, title: 'T', parts: [part] };
    const answer = writerIn(answers)('proof.chain', HEADER + text);
    const files = [write('hw.json', JSON.stringify(assignment)), dirname(answer)];
    const { stdout } = await sameview(['grade', ...files, '--single', '--json']);
    expect(JSON.parse(stdout).students[0].points).toBe(0);
    expect(stdout).toContain(code);
  });
});

test('a chain whose every ≈ is one link is a finished proof', async () => {
  const text = 'α^i ≈ α_1^i ≈ α_2^i ≈ β_2^i ≈ β_1^i ≈ α^{i+1}';
  expect(await report('-n 3 -f 1 --claim bound', text)).toMatchObject({
    verdict: 'accepted',
    links: 15,
  });
});

test.each([
  [
    '-n 4 -f 2',
    'α^1 ≈ 0000 ≈ 0000 p0@1 p1@1 ~ α^4',
    1,
    'chain.not-connected',
    12,
    /last crash by round 1.*know that p0 crashed/,
  ],
  ['-n 4 -f 2 --first 1', '0000 ≈ 0000 p1@1 p2@1', 1, 'chain.not-connected', 6, /that p1 crashed/],
  [
    '-n 3 -f 1 -r 2',
    'α^0 ≈ α^n',
    1,
    'chain.not-connected',
    5,
    /more rounds than crashes.*p0's input/,
  ],
  ['-n 3 -f 2 -r 2', 'α^0 ≈ α^n', 1, 'chain.not-connected', 5, /no chain connects α\^0 to α\^n/],
  ['-n 3 -f 1', 'α^0 ≈p1 α^1', 1, 'link.view-differs', 6, /p1 can distinguish/],
  ['-n 3 -f 1', 'α^0 ≈ 111 p0@1 p1@1', 1, 'execution.too-many-crashes', 16, /crash/],
  ['-n 3 -f 1', 'α^0 = α^n', 1, 'execution.not-equal', 5, /α\^n \(111\)/],
  ['-n 3 -f 1', '000 p0@1 = 000 p0@0-', 1, 'execution.round-range', 19, /round/],
  ['-n 4 -f 1', SLIDES.replace('~', '~p2'), 1, 'link.witness-faulty', 26, /^for i=2, /],
  ['-n 4 -f 1', SLIDES.replace('~', '~p_n'), 1, 'link.witness-range', 26, /^for i=0, /],
  ['-n 3 -f 1 --claim bound --allow-gaps', 'α^0 ≈ α^2', 1, 'claim.end', 7, /ends at 110/],
  ['-n 30 -f 28', 'α^0 ≈ α^n ~ α^0', 1, 'link.no-witness', 11, /no witness/],
  ['-n 3 -f 1', 'α^i ≈ α_n^i', 2, 'format.syntax', 1, /no instance/],
  ['-n 3 -f 1', 'α^0 ~ … = α^0', 2, 'format.syntax', 5, /ellipsis/],
  ['-n 30 -f 28', 'α^0 ≈ α^n', 1, 'chain.too-large', 5, /takes .* links/],
  ['-n 30 -f 28 --allow-gaps', 'α^0 ≈ α^n', 3, 'chain.too-large', 5, /takes .* links/],
  ['-n 30 -f 29 -r 29 --allow-gaps', 'α^0 ≈ α^n', 3, 'chain.too-large', 5, /cannot decide/],
])('with %s, %s exits with %i and %s', async (options, text, exit, code, column, words) => {
  expect(await report(options, text)).toMatchObject({
    exit,
    diagnostics: [{ code, at: { line: 1, column }, message: expect.stringMatching(words) }],
  });
});

test('--all reports false gaps and invalid links in the order of the text', async () => {
  const { diagnostics } = await report('-n 3 -f 1 -r 2 --all', '000\n~ 100\n≈ 110\n~ 111');
  expect(diagnostics).toMatchObject(
    ['link.no-witness', 'chain.not-connected', 'link.no-witness'].map((code) => ({ code })),
  );
});

test('the kernel catches a gap that is filled with the wrong chain', async () => {
  const checked = await checkChain(`${HEADER}α^0 ≈ α^1 ≈ α^2`, { requirements: {}, gaps: 'check' });
  if (checked.status !== 'sketch') throw new Error(checked.status);
  const { sketch } = checked;
  const gaps = [{ ...sketch.gaps[0]!, to: sketch.end }];
  expect(() => runToEnd(checkFilled({ ...sketch, gaps }))).toThrow('the kernel rejected link 5');
});

test('expand keeps the author’s labels, and writes any part of a huge chain', async () => {
  const text = 'α^0 # all retreat\n≈ α_2^0 % p1 is silent\n≈ β_0^0\n= α^1 # done';
  const { stdout } = await run('expand - -n 3 -f 1 --first 1', text);
  expect(stdout).toMatch(/^000 +# all retreat\n.*# α_1\^0\n~p3 000 p1@1 +# p1 is silent\n/m);
  expect(stdout).toMatch(/100 +# done\n$/);
  const part = '-n 20 -f 18 --from 123456789012345 --count 3 --no-names';
  expect((await run(`expand - ${part}`, 'α^0 ≈ α^n')).stdout).toBe(
    (await sameview(`generate ${part}`)).stdout,
  );
});

test('draw joins executions by ≈ and ~, and carries no decision over a false ≈', async () => {
  const signs = async (options: string, text: string) => {
    const { stdout } = await run(`draw - --format tikz --no-legend ${options}`, text);
    const found = [...stdout.matchAll(/relation text.*\{\$(\\approx|\\sim|\\not\\sim)\b[^ ]*\};/g)];
    const shown = found.map(([, it]) => ({ '\\approx': '≈', '\\sim': '~' })[it!] ?? '≁');
    return [shown.join(''), stdout.includes('contradict')];
  };
  expect(await signs('-n 3 -f 1', SLIDES)).toEqual(['≈~≈≈~≈≈~≈', true]);
  expect(await signs('-n 3 -f 1 --strip alpha^2..alpha^n', SLIDES)).toEqual(['≈~≈', true]);
  expect(await signs('-n 3 -f 1 -r 2', 'α^0 ≈ α^n')).toEqual(['≁', false]);
});

const READINGS = [
  ['-n 3 -f 1', SLIDES],
  ['-n 3 -f 1', '000'],
  ['-n 3', `${HEADER}000 ~ 000 p0@1-p2`],
  ['--strict', `${HEADER}000 ≈ 000 p0@1-p2`],
  ['-n 3 -f 1 --first 1', '000 ≈ 000 p3@1 ~p1 001 p3@1'],
  ['-n 3 -f 1 --values 3', '000 ≈ 222'],
  ['-n 3 -f 1 --problem commit', '110 ≈ 111'],
  ['-n 4 -f 2 -r 1 --uniform', 'α^0 ≈ α^n'],
  ['-n 4 -f 1 -r 1 --failures byzantine', 'α^0 ≈ α^n'],
  ['--failures byzantine', `${HEADER}α^0 ≈ α^n`],
  ['-n 3 -f 1 --failures send-omission --first 1', '000 ≈ 011 p3!1'],
  ['-n 4 -f 2 --failures one-per-round', 'α^0 ≈ α^n'],
  ['-n 2 -f 1 -r 2 --failures message-loss', '00 ≈ 11'],
] as const;

slowTest.each(READINGS)(
  'with %s, draw, explore and expand read %j as check does',
  async (options, text) => {
    const checked = await report(options, text);
    const { diagnostics, verdict, model, start, end, links } = checked;
    expect(diagnostics).toEqual([]);
    expect(await run(`draw - ${options}`, text)).toMatchObject({ exit: 0 });
    const page = (await run(`explore - ${options} -o -`, text)).stdout;
    const subject = JSON.parse(/id="subject">(.*?)<\/script>/.exec(page)![1]!);
    expect([subject.verdict.kind, embeddedChain(subject).last]).toEqual([verdict, BigInt(links)]);
    const expanded = (await run(`expand - ${options}`, text)).stdout;
    const shortfalls = checked.shortfalls.filter((kind: string) => kind !== 'gap');
    expect(await report(options, expanded)).toMatchObject({
      verdict: shortfalls.length > 0 ? 'unfinished' : 'accepted',
      shortfalls,
      diagnostics: [],
      model,
      start,
      end,
      links,
    });
  },
);

test.each(['draw', 'explore', 'expand'])('%s rejects a file for another model', async (command) => {
  expect((await run(`${command} - -n 4 -f 1`, `${HEADER}000`)).stderr).toContain('claim.model');
});

test.each([
  ['0000 1111 -f 2', true],
  ["0000 '0000 p0@1 p1@1' -f 2", false],
  ['000 111 -f 2', false],
  ['000 110 -f 2', undefined],
])('similar %s exits with 1, and says whether a chain exists', async (words, connected) => {
  const { exit, stdout } = await sameview(`similar ${words} --json`);
  expect([exit, JSON.parse(stdout).connected]).toEqual([1, connected]);
});
