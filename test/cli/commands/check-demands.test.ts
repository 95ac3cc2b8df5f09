import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sharedFolder } from '../../folder.js';
import { sameview } from '../sameview.js';

const folder = sharedFolder();

const head = (n: number, f: number, rounds = f) =>
  `sameview/chain 1\nn=${n} f=${f} rounds=${rounds}\n\n`;

describe('check with demands', () => {
  test('what generate writes fulfils all demands, in whichever way an end is told', async () => {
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

test('several files are checked at once, and the worst result counts', async () => {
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

  test('reports every fault, also behind unreadable lines, and counts right links', async () => {
    const { exit, stdout } = await sameview('check - --strict --all --claim bound --hints few', {
      stdin: FAULTY,
    });
    const faults = stdout
      .split('\n')
      .flatMap((it) => /^<stdin>:(\S+) (\S+):/.exec(it)?.slice(1).join(' ') ?? []);
    expect(faults).toEqual([
      '5:2: link.view-differs',
      '7:12: execution.round-range',
      '9:13: format.syntax',
      '11:2: link.view-differs',
    ]);
    expect(stdout).toContain('rejected: 1 of 7 links are right, but nothing is proven.\n');
    expect(exit).toBe(1);
  });

  test('gives each fault to tools, and the numbers to programs', async () => {
    const github = await sameview('check - --strict --all --reporter github', { stdin: FAULTY });
    expect(github.stdout.match(/^::error /gm)).toHaveLength(4);
    const { stdout } = await sameview('check - --strict --all --reporter json', { stdin: FAULTY });
    expect(JSON.parse(stdout)).toMatchObject({ links: 1, of: 7, moreDiagnostics: 0 });
  });

  test('finds only the first fault of a chain where that is the only one', async () => {
    for (const [, text] of [['', `${head(3, 1)}000\n~p2 000 p0@1-p2\n`]] as const) {
      const [one, all] = await Promise.all(
        ['', ' --all'].map((it) => sameview(`check - --reporter sarif${it}`, { stdin: text })),
      );
      expect(all).toEqual(one);
    }
  });

  test('counts faults that it does not show', async () => {
    const wrong = '~p1 000\n~p1 111\n'.repeat(60);
    const { stdout } = await sameview('check - --all', { stdin: `${head(3, 1)}000\n${wrong}` });
    expect(stdout).toContain('… and 19 more faults\n');
  });
});
