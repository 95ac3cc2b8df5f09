import { describe, expect, test } from 'vitest';
import { sameview } from '../sameview.js';

const WRONG = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p2 000 p0@1-p2\n';

describe('check', () => {
  test('says of the chain read backwards that it is the bound backwards', async () => {
    const { stdout } = await sameview('check -', {
      stdin: 'sameview/chain 1\nn=2 f=0 rounds=0\n11\n~ 01\n~ 00\n',
    });
    expect(stdout).toBe(
      'accepted: 2 links from 11 to 00, each witnessed by a process that is correct in both ' +
        'executions and sees the same.\n' +
        'So every algorithm that solves consensus in 0 rounds if nobody crashes decides the same ' +
        'in both.\n' +
        'This is the chain of the lower bound read backwards: that begins where all propose 0.\n',
    );
  });

  test('never says of the whole chain that it is not the bound', async () => {
    const stdin = (await sameview('generate -n 3 -f 1')).stdout;
    const { stdout } = await sameview('check - --claim similar', { stdin });
    expect(stdout).not.toContain('not the lower bound');
    expect(stdout).toMatch(/also proves the lower bound: no algorithm solves consensus among n=3/);
  });

  test('one execution is no chain of anything, and proves nothing', async () => {
    const { exit, stdout } = await sameview('check -', {
      stdin: 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n',
    });
    expect([exit, stdout]).toEqual([
      0,
      'accepted: one execution, 000, and no link: this proves nothing about any other.\n',
    ]);
  });

  test('shows only what matters of many rounds and processes, and counts the rest', async () => {
    const inputs = '0'.repeat(60);
    const links = `${inputs} p0@20\n~p3 ${inputs} p0@20:p1\n`;
    const chain = `sameview/chain 1\nn=60 f=58 rounds=58\n${links}`;
    const { stdout } = await sameview('check -', { stdin: chain });
    expect(stdout).toMatch(/… {2,}18 more/);
    expect(stdout).toMatch(/round 21 .*← the first difference/);
    expect(stdout.split('\n').length).toBeLessThan(20);
  });

  test(
    'with few hints it says which link is wrong, and leaves it to the reader to find out ' + 'why',
    async () => {
      const { exit, stdout } = await sameview('check - --hints few', { stdin: WRONG });
      expect(exit).toBe(1);
      expect(stdout).toContain(
        '<stdin>:4:2: link.view-differs: link 1, 000 ~ 000 p0@1-p2: p2 sees a difference\n' +
          '  hint: go through the rounds',
      );
      expect(stdout).not.toMatch(/round 1|has the witness|hears p0/);
    },
  );

  test.each([
    ['~p0 000 p0@1-p2', 'the witness p0 is faulty'],
    ['~ 000 p0@1', 'the two executions differ too much'],
    ['~p9 000 p0@1', 'there is no p9'],
  ])('with few hints, the link "%s" is rejected with the words "%s"', async (link, words) => {
    const { stdout } = await sameview('check - --hints few', {
      stdin: `sameview/chain 1\nn=3 f=1 rounds=1\n000\n${link}\n`,
    });
    expect(stdout).toContain(words);
    expect(stdout).not.toContain('this link has the witness');
  });

  test('a chain on more values than two says so, whatever it claims', async () => {
    const { stdout: stdin } = await sameview('generate -n 3 -f 1 --values 3');
    for (const claim of ['bound', 'similar'])
      expect((await sameview(`check - --claim ${claim}`, { stdin })).stdout).toContain(
        ' solves consensus on 3 values ',
      );
  });

  test('a chain that is generated here is judged as the same chain in a file', async () => {
    const options = '-n 4 -f 2 --failures one-per-round --values 3';
    const { stdout: stdin } = await sameview(`generate ${options}`);
    expect(await sameview(`check ${options}`)).toEqual(await sameview('check -', { stdin }));
  });
});
