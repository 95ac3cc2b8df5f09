import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sameview } from '../cli/sameview.js';
import { sharedFolder } from '../folder.js';

describe('check', () => {
  test('gives its verdict in two lines, and the argument only with --why', async () => {
    const verdict =
      'accepted: a valid chain of 15 links from 000 to 111\n' +
      'No algorithm solves consensus in 1 round with n=3 processes and up to 1 crash.\n';
    expect((await sameview('check -n 3 -f 1')).stdout).toBe(verdict);
    expect((await sameview('check -n 3 -f 1 --why')).stdout).toContain(`${verdict}\nEach link`);
    const { stdout } = await sameview('check -n 3 -f 1 --reporter json');
    expect(JSON.parse(stdout).chance).toEqual({ failsOneIn: 16 });
  });

  test('suggests reversing a chain that leads from all-1 to all-0', async () => {
    const { stdout } = await sameview('check -', {
      stdin: 'sameview/chain 1\nn=2 f=0 rounds=0\n11\n~ 01\n~ 00\n',
    });
    expect(stdout).toBe(
      'accepted: 2 links, but not the lower bound (a valid chain from 11 to 00)\n' +
        'Reverse the chain to prove the lower bound: it must start where all inputs are 0.\n',
    );
  });

  test.each([
    ['~p2', /^ +000 p0@1:p1,p2 +000 p0@1:p1$/m],
    ['~p0', /first +000 p0@1:p1,p2\n +second +000 p0@1:p1\n/],
  ])('the error for the link %s shows both executions as they were typed', async (link, row) => {
    const stdin = `sameview/chain 1\nn=3 f=1\n000 p0@1:p1,p2\n\n# next\n${link} 000  p0@1:p1 # x\n`;
    expect((await sameview('check -', { stdin })).stdout).toMatch(row);
  });

  test('the table shows a wrapped execution in full, not one of its lines', async () => {
    const stdin = 'sameview/chain 1\nn=3 f=1\n000\n~p2 000\n  p0@1:p1\n';
    expect((await sameview('check -', { stdin })).stdout).toMatch(/^ +000 +000 p0@1-p2$/m);
  });

  test('states the lower bound for a complete chain, even with --claim similar', async () => {
    const stdin = (await sameview('generate -n 3 -f 1')).stdout;
    const { stdout } = await sameview('check - --claim similar', { stdin });
    expect(stdout).not.toContain('not the lower bound');
    expect(stdout).toMatch(/No algorithm solves consensus in 1 round with n=3/);
  });

  test('a single execution proves nothing', async () => {
    const { exit, stdout } = await sameview('check -', {
      stdin: 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n',
    });
    expect([exit, stdout]).toEqual([
      0,
      'accepted: a single execution, 000, with no links\nThis proves nothing yet.\n',
    ]);
  });

  test('shortens the table of views for a large model, and counts the omitted rows', async () => {
    const inputs = '0'.repeat(60);
    const links = `${inputs} p0@20\n~p3 ${inputs} p0@20:p1\n`;
    const chain = `sameview/chain 1\nn=60 f=58 rounds=58\n${links}`;
    const { stdout } = await sameview('check -', { stdin: chain });
    expect(stdout).toMatch(/… {2,}18 more/);
    expect(stdout).toMatch(/round 21 .*← first difference/);
    expect(stdout.match(/^ {2}round \d+ /gm)).toHaveLength(5);
    expect(stdout.split('\n').length).toBeLessThan(23);
  });

  test.each([
    ['~p2 000 p0@1-p2', 'p2 can distinguish these two executions\n'],
    ['~p0 000 p0@1-p2', 'the witness p0 is faulty'],
    ['~ 000 p0@1', 'add executions in between'],
    ['~p9 000 p0@1', 'there is no p9'],
  ])('with --hints few, the error for the link "%s" only says "%s"', async (link, words) => {
    const { stdout } = await sameview('check - --hints few', {
      stdin: `sameview/chain 1\nn=3 f=1 rounds=1\n000\n${link}\n`,
    });
    expect(stdout).toContain(words);
    expect(stdout).not.toMatch(/round.1|as the witness|hears p0/);
  });

  test('the verdict on a three-value chain says "on 3 values", with either --claim', async () => {
    const { stdout: stdin } = await sameview('generate -n 3 -f 1 --values 3');
    for (const claim of ['bound', 'similar'])
      expect((await sameview(`check - --claim ${claim}`, { stdin })).stdout).toContain(
        ' solves consensus on 3 values ',
      );
  });

  test('a chain generated with -n and -f gets the same verdict as from a file', async () => {
    const options = '-n 4 -f 2 --failures one-per-round --values 3';
    const { stdout: stdin } = await sameview(`generate ${options}`);
    for (const claim of ['', '--claim similar'])
      expect(await sameview(`check ${options} ${claim}`)).toEqual(
        await sameview(`check - ${claim}`, { stdin }),
      );
  });
});

const folder = sharedFolder();

const head = (n: number, f: number, rounds = f) =>
  `sameview/chain 1\nn=${n} f=${f} rounds=${rounds}\n\n`;

describe('check with requirements and several files', () => {
  test('a generated chain meets --from, --to, --min-links and --require-witnesses', async () => {
    const { stdout: stdin } = await sameview('generate -n 4 -f 2 --from 3 --count 30');
    const [first, ...others] = stdin
      .split('\n')
      .flatMap((it) => /^(?:~p\d+ )?(\d{4}[^#]*)/.exec(it)?.[1]?.trim() ?? []);
    const demands = ['-n', '4', '-f', '2', '--require-witnesses', '--min-links', '29'];
    const ends = [
      '--from',
      first!.replace(/^(\d+) (\S+) (\S+)$/, '$1 $3 $2'),
      '--to',
      others.at(-1)!,
    ];
    expect((await sameview(['check', '-', ...demands, ...ends], { stdin })).exit).toBe(0);
  });
});

test('check reports on each of several files, and exits with 1 if any is rejected', async () => {
  const [good, bad] = ['cut-short', 'wrong'].map((it) => join(folder, `${it}.chain`));
  writeFileSync(good!, `${head(3, 1)}000\n~p1 000 p0@1-p2\n`);
  writeFileSync(bad!, `${head(3, 1)}000\n~p2 000 p0@1-p2\n`);
  const { exit, stdout } = await sameview(['check', good!, bad!, '--reporter', 'junit']);
  expect(exit).toBe(1);
  expect(stdout).toContain('tests="2" failures="1"');
  const data = JSON.parse((await sameview(['check', good!, bad!, '--reporter', 'json'])).stdout);
  expect(data.files).toMatchObject([{ verdict: 'accepted' }, { verdict: 'rejected' }]);
});

describe('check --all', () => {
  const FAULTY = [
    `${head(3, 1)}000`,
    '~p2 000 p0@1-p2',
    '~p2 000 p0@1',
    '~p1 100 p0@9',
    '~p1 100 p0@1',
    '~p1 100 p0@1–p2',
    '~p0 100',
    '~p0 111',
    '',
  ].join('\n');

  test('reports every error, even after unreadable lines, and counts valid links', async () => {
    const { exit, stdout } = await sameview('check - --strict --all --claim bound --hints few', {
      stdin: FAULTY,
    });
    expect(stdout.match(/(?<=^<stdin>:)\S+ \w+/gm)).toEqual([
      '5:2: link',
      '7:12: execution',
      '9:13: format',
      '11:2: link',
    ]);
    expect(stdout).toContain('rejected: 4 errors (1 of 7 links valid)\n');
    expect(exit).toBe(1);
  });

  test('the GitHub reporter lists every error, and the JSON report has the counts', async () => {
    const github = await sameview('check - --strict --all --reporter github', { stdin: FAULTY });
    expect(github.stdout.match(/^::error /gm)).toHaveLength(4);
    const { stdout } = await sameview('check - --strict --all --reporter json', { stdin: FAULTY });
    expect(JSON.parse(stdout)).toMatchObject({ links: 1, of: 7, moreDiagnostics: 0 });
  });

  test('gives the same report as plain check if the chain has only one error', async () => {
    const [line, stdin] = ['check - --reporter sarif', `${head(3, 1)}000\n~p2 000 p0@1-p2\n`];
    expect(await sameview(`${line} --all`, { stdin })).toEqual(await sameview(line, { stdin }));
  });

  test('says how many further errors are not shown', async () => {
    const wrong = '~p1 000\n~p1 111\n'.repeat(60);
    const { stdout } = await sameview('check - --all', { stdin: `${head(3, 1)}000\n${wrong}` });
    expect(stdout).toContain('… and 19 more errors\n');
  });
});
