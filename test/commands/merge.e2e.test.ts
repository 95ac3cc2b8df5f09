import { spawn } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { Interrupted } from '../../src/cli/io.js';
import { version } from '../../src/commands/framework/host/version.js';
import { at as executionAt } from '../../src/lower-bound/chain/chain.js';
import { length } from '../../src/lower-bound/chain/derivation.js';
import { formatResult } from '../../src/lower-bound/check/shard/format-result.js';
import { type Similar, WHOLE } from '../../src/lower-bound/check/shard/shard.js';
import { textbook } from '../../src/lower-bound/generate/textbook.js';
import { textbookProof } from '../../src/lower-bound/proof/textbook.js';
import { sameview } from '../cli/sameview.js';
import { emptyFolder, PROGRAM } from '../folder.js';
import { WAIT } from '../wait.js';

const folder = emptyFolder();

const at = (name: string): string => join(folder, name);
const textOf = (name: string): string => readFileSync(at(name), 'utf8');

/** The links that are checked between two looks at signals: fewer if there are more processes. */
const batch = (n: number): number => Math.ceil(2 ** 18 / n ** 2);

/** Waits until a process that checks a shard has written how far it is. */
const progressIn = (name: string) =>
  vi.waitUntil(() => existsSync(at(name)) && !textOf(name).includes('"links": "0"'), WAIT);

/** Checks shard `i` of `k` of the chain for n=4, f=2, and keeps what came of it in i.json. */
const checkShard = (i: number, k: number) =>
  sameview(`check -n 4 -f 2 --shard ${i}/${k} --result ${at(`${i}.json`)}`);

async function checkShards(k: number, without: readonly number[] = []): Promise<void> {
  for (let i = 1; i <= k; i++)
    if (!without.includes(i)) expect((await checkShard(i, k)).exit).toBe(0);
}

describe('check', () => {
  test(
    'gives the same output and result file for a shard, whether it generates the shard or ' +
      'reads it from a file',
    async () => {
      const { stdout } = await sameview('generate -n 4 -f 2 --shard 2/3');
      const [own, read] = [
        await checkShard(2, 3),
        await sameview(`check - --shard 2/3 --result ${at('read.json')}`, { stdin: stdout }),
      ];
      expect(own).toEqual(read);
      expect(own.stdout).toMatch(/^accepted: 49 links, but not the lower bound \(shard 2\/3 /);
      const { generated, digest, ...rest } = JSON.parse(textOf('2.json'));
      const { digest: other, ...same } = JSON.parse(textOf('read.json'));
      expect(rest).toEqual(same);
      expect(generated).toEqual({ strategy: 'textbook', from: '49', to: '98' });
      expect(digest).not.toBe(other);
    },
  );

  test(
    'writes no result for a malformed chain, and rejects an unwritable ' + 'result path first',
    async () => {
      const stdin = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n000\n';
      expect((await sameview(`check - --result ${at('1.json')}`, { stdin })).exit).toBe(2);
      expect(readdirSync(folder)).toEqual([]);
      const { exit, stderr } = await sameview(`check - --result ${at('no/1.json')}`, { stdin });
      expect([exit, stderr]).toEqual([
        2,
        expect.stringMatching(/^sameview: file\.unwritable: .*: no such file or folder/),
      ]);
      expect((await sameview(`check -n 9 -f 7 --result ${at('no/1.json')}`)).stderr).toMatch(
        /file\.unwritable/,
      );
    },
  );
});

/** What merging adds to the verdict on the whole chain. */
function trusting<T extends { readonly stdout: string }>(results: number, whole: T): T {
  const stdout = whole.stdout.replace('\n', `, merged from ${results} trusted results\n`);
  return { ...whole, stdout };
}

describe('merge', () => {
  test(
    'gives the same verdict as checking the whole chain, whether the results are listed or ' +
      'in a folder',
    async () => {
      await checkShards(5);
      const whole = await sameview('check -n 4 -f 2');
      const merged = trusting(5, whole);
      expect(await sameview(`merge ${folder}`)).toEqual(merged);
      expect(await sameview(['merge', ...[3, 1, 5, 2, 4].map((i) => at(`${i}.json`))])).toEqual(
        merged,
      );
      const json = async (line: string) => ({
        ...JSON.parse((await sameview(`${line} --reporter json`)).stdout),
        file: '',
        conclusion: '',
      });
      expect(await json(`merge ${folder} --claim bound`)).toEqual(
        await json('check -n 4 -f 2 --claim bound'),
      );
    },
  );

  test(
    'reads only the result files in a folder, and ignores logs, backups and the temporary ' +
      'files of killed processes',
    async () => {
      await checkShards(2);
      for (const name of ['1.log', '.2.json.17.tmp', '.2.json', '2.json.old'])
        writeFileSync(at(name), 'nothing of interest');
      expect((await sameview(`merge ${folder}`)).exit).toBe(0);
    },
  );

  test('accepts more shards than links, and a single shard with the whole chain', async () => {
    for (let i = 1; i <= 3; i++)
      await sameview(`check -n 2 -f 0 --shard ${i}/3 --result ${at(`${i}.json`)}`);
    expect((await sameview(`merge ${folder} --claim bound`)).stdout).toMatch(
      /^accepted: a valid chain of 2 links from 00 to 11/,
    );
    await sameview(`check -n 2 -f 0 --result ${at('all.json')}`);
    expect((await sameview(`merge ${at('all.json')} --claim bound`)).stdout).toMatch(
      /^accepted: a valid chain of 2 links from 00 to 11/,
    );
  });

  test('says which shards are missing, with exit 3, and how to check them', async () => {
    await checkShards(5, [1, 3, 4]);
    const { exit, stdout } = await sameview(`merge ${folder}`);
    expect(exit).toBe(3);
    expect(stdout).toContain('merge.missing: no result for shard 1,3-4 of 5');
    expect(stdout).toContain('sameview check -n 4 -f 2 --shard I/5 --resume');
    expect(stdout).toContain('--array=1,3-4');
    expect(stdout).toContain('incomplete: nothing is proven');
    expect(await sameview(`merge --missing ${folder}`)).toEqual({
      exit: 0,
      stdout: '1\n3\n4\n',
      stderr: '',
    });
    for (const i of [1, 3, 4]) await checkShard(i, 5);
    expect(await sameview(`merge --missing ${folder}`)).toEqual({
      exit: 0,
      stdout: '',
      stderr: '',
    });
  });

  test('lists missing shards as ranges, or streams them one by one with --missing', async () => {
    await sameview(`check -n 100 -f 98 --shard 7/1${'0'.repeat(191)} --result ${at('7.json')}`);
    expect((await sameview(`merge ${folder}`)).stdout).toContain(
      `no result for shard 1-6,8-1${'0'.repeat(191)} of`,
    );
    const child = spawn(
      'bash',
      ['-c', `"${process.execPath}" "${PROGRAM}" merge --missing . | sed 3q`],
      { cwd: folder },
    );
    const chunks: Buffer[] = [];
    for await (const chunk of child.stdout) chunks.push(chunk);
    expect(Buffer.concat(chunks).toString()).toBe('1\n2\n3\n');
  });

  test(
    'merges the shards of a chain from --strategy short, and rejects a shard of the textbook ' +
      'chain among them',
    async () => {
      const short = (i: number) =>
        sameview(`check -n 4 -f 2 --strategy short --shard ${i}/3 --result ${at(`${i}.json`)}`);
      for (const i of [1, 2]) await short(i);
      expect((await sameview(`merge ${folder}`)).stdout).toContain(
        'check -n 4 -f 2 --strategy short --shard I/3',
      );
      await checkShard(3, 3);
      expect((await sameview(`merge ${folder}`)).stdout).toMatch(
        /3\.json:12:17: merge\.chain: .* for the textbook chain, but .*1\.json is for the short/,
      );
      await short(3);
      expect(await sameview(`merge ${folder}`)).toEqual(
        trusting(3, await sameview('check -n 4 -f 2 --strategy short')),
      );
    },
  );

  test('rejects a truncated or edited result file, and counts its shard as missing', async () => {
    await checkShards(3);
    const text = textOf('2.json');
    const tool = /"tool": "(.*)"/.exec(text)![1]!;
    writeFileSync(at('2.json'), text.slice(0, 300));
    expect((await sameview(`merge ${folder}`)).stdout).toMatch(/2\.json:\d+:\d+: format\.syntax: /);
    writeFileSync(at('2.json'), text.replace(tool, '0.0.0'));
    expect((await sameview(`merge ${folder}`)).stdout).toMatch(/2\.json:20:13: shard\.digest: /);
    const { exit, stdout, stderr } = await sameview(`merge ${folder} --missing`);
    expect([exit, stdout]).toEqual([0, '2\n']);
    expect(stderr).toMatch(/2\.json:20:13: shard\.digest: /);
  });

  test('with --missing, writes errors to standard error, not standard output', async () => {
    writeFileSync(at('1.json'), 'damaged');
    const { exit, stdout, stderr } = await sameview(`merge ${folder} --missing`);
    expect([exit, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/1\.json:1:1: format\.syntax: .*merge\.empty: /s);
  });

  test('exits with 1 if any shard was rejected', async () => {
    await checkShards(2);
    const wrong = 'sameview/chain 1\nn=4 f=2 rounds=2\n0000 p1@2\n~ 0000 p1@1-p2\n';
    expect(
      (await sameview(`check - --shard 2/2 --result ${at('2.json')}`, { stdin: wrong })).exit,
    ).toBe(1);
    const { exit, stdout } = await sameview(`merge ${folder}`);
    expect(exit).toBe(1);
    expect(stdout).toContain(
      '2.json:12:12: merge.rejected: shard 2/2 was rejected: link.no-witness: link 1, 0000 p1@2 ~',
    );
    expect(stdout).toContain('rejected: nothing is proven');
  });
});

test.each([
  ['-r 1', 0],
  ['-r 2', 1],
])('merge repeats the verdict saved by checking a proof file with %s', async (rounds, exit) => {
  const stdin = textbookProof({ n: 3, f: 1, rounds: 1 });
  await sameview(`check - ${rounds} --result ${at('1.json')}`, { stdin });
  expect((await sameview(`merge ${folder}`)).exit).toBe(exit);
});

describe('check --resume', () => {
  /**
   * The chain for n=7, f=5 has 438,907 links, of which one is interrupted after the first look at
   * signals.
   */
  const big = (options = '') => `check -n 7 -f 5 --shard 2/10 --result ${at('2.json')} ${options}`;
  const interrupted = { signal: AbortSignal.abort(new Interrupted()) };

  test(
    'an interrupted check saves its progress, and resuming it gives the same result as ' +
      'an uninterrupted check',
    async () => {
      expect((await sameview(big(), interrupted)).exit).toBe(130);
      expect(JSON.parse(textOf('2.json'))).toMatchObject({
        state: 'partial',
        links: `${batch(7)}`,
      });
      const merged = await sameview(`merge ${at('2.json')}`);
      expect([merged.exit, merged.stdout]).toEqual([
        3,
        expect.stringContaining('; 1 more only partly checked'),
      ]);
      const resumed = await sameview(big('--resume'));
      expect(resumed.stderr).toBe(`${at('2.json')}: ${batch(7)} links already checked.\n`);
      const [text, { stdout }] = [textOf('2.json'), await sameview(big())];
      expect([resumed.stdout, text]).toEqual([stdout, textOf('2.json')]);
    },
  );

  /** Writes 1.json: this many links of the whole chain hold, and lead to execution `last`. */
  function writeResult(f: number, kind: Similar['kind'], links: bigint, last: bigint): void {
    const chain = textbook({ n: f + 2, f, rounds: f });
    const generated = { strategy: 'textbook', from: 0n, to: length(chain.derivation) };
    const outcome = { kind, links, start: chain.start, end: executionAt(chain, last).execution };
    const result = { tool: version(), model: chain.model, shard: WHOLE, generated, outcome };
    writeFileSync(at('1.json'), formatResult(result));
  }

  test('does not recheck a shard whose result is already complete', async () => {
    writeResult(7, 'complete', 177_733_593n, 177_733_593n);
    const { exit, stdout, stderr } = await sameview(
      `check -n 9 -f 7 --result ${at('1.json')} --resume`,
    );
    expect([exit, stderr]).toEqual([0, `${at('1.json')}: already checked.\n`]);
    expect(stdout).toMatch(
      /^accepted: a valid chain of 177733593 links from 000000000 to 111111111/,
    );
  });

  test('starts over if the saved result belongs to a different chain', async () => {
    writeResult(2, 'partial', 8n, 7n);
    const { exit, stderr } = await sameview(`check -n 4 -f 2 --result ${at('1.json')} --resume`);
    expect([exit, stderr]).toEqual([
      0,
      expect.stringMatching(/a different chain\.\nChecking the shard from the start\.\n$/),
    ]);
    expect(JSON.parse(textOf('1.json'))).toMatchObject({ state: 'complete', links: '148' });
  });

  test('without --resume, an interrupted check starts over', async () => {
    await sameview(big(), interrupted);
    expect((await sameview(big(), interrupted)).exit).toBe(130);
    expect(JSON.parse(textOf('2.json'))).toMatchObject({ links: `${batch(7)}` });
  });

  test.each([
    ['shard 3/3', '-n 4 -f 2 --shard 3/3'],
    ['n=5, f=2', '-n 5 -f 2 --shard 2/3'],
    ['shard 1/1', '-n 4 -f 2'],
  ])('does not overwrite another shard’s result when asked for %s', async (words, options) => {
    await checkShard(2, 3);
    const before = textOf('2.json');
    const { exit, stderr } = await sameview(`check ${options} --result ${at('2.json')} --resume`);
    expect(exit).toBe(2);
    expect(stderr).toContain(
      '2.json:10:12: shard.other: this is the result for shard 2/3 of the textbook chain for ' +
        'n=4, f=2, rounds=2, not for ',
    );
    expect(stderr).toContain(words);
    expect(textOf('2.json')).toBe(before);
  });

  test('rechecks a shard whose result file is damaged, and says why', async () => {
    await checkShard(1, 2);
    const whole = textOf('1.json');
    const resume = () => sameview(`check -n 4 -f 2 --shard 1/2 --result ${at('1.json')} --resume`);
    writeFileSync(at('1.json'), whole.slice(0, 100));
    expect((await resume()).stderr).toMatch(
      /1\.json:\d+:\d+: format\.syntax: .*\nChecking the shard from the start\.\n$/,
    );
    expect(textOf('1.json')).toBe(whole);
    writeFileSync(at('1.json'), whole.replace('"links": "74"', '"links": "75"'));
    expect((await resume()).stderr).toMatch(/shard\.digest/);
    expect(textOf('1.json')).toBe(whole);
  });

  test(
    'a check killed with SIGKILL leaves a valid partial result, and resuming it gives ' +
      'the same final result',
    async () => {
      const child = spawn(
        process.execPath,
        [PROGRAM, ...big('--checkpoint 0').split(' ').filter(Boolean)],
        { stdio: 'ignore' },
      );
      const ended = new Promise((resolve) => child.once('exit', resolve));
      await progressIn('2.json');
      child.kill('SIGKILL');
      await ended;
      mkdirSync(at('kept'));
      copyFileSync(at('2.json'), at('kept/2.json'));
      expect((await sameview(`merge ${at('kept')}`)).exit).toBe(3);
      expect((await sameview(big('--resume'))).stderr).toMatch(
        /2\.json: (\d+ links )?already checked\.\n$/,
      );
      const resumed = textOf('2.json');
      await sameview(big());
      expect(textOf('2.json')).toBe(resumed);
    },
  );

  test('a check saves its progress on SIGTERM', async () => {
    const args = `check -n 9 -f 7 --shard 2/2 --checkpoint 0 --result ${at('2.json')}`;
    const child = spawn(process.execPath, [PROGRAM, ...args.split(' ')], { stdio: 'ignore' });
    const ended = new Promise((resolve) => child.once('exit', (_, signal) => resolve(signal)));
    await progressIn('2.json');
    child.kill('SIGTERM');
    expect(await ended).toBe('SIGTERM');
    const { state, links } = JSON.parse(textOf('2.json'));
    expect([state, Number(links) % batch(9), Number(links) > 0]).toEqual(['partial', 0, true]);
    expect(readdirSync(folder)).toEqual(['2.json']);
  });
});

test('merge rejects results of different models, and names missing shards', async () => {
  const check = (values: number, i: number) =>
    sameview(
      `check -n 4 -f 2 --failures send-omission --values ${values} --shard ${i}/2 ` +
        `--result ${at(`${i}.json`)}`,
    );
  await check(3, 1);
  const { exit, stdout } = await sameview(`merge ${folder}`);
  expect(exit).toBe(3);
  expect(stdout).toContain('check -n 4 -f 2 --failures send-omission --values 3 --shard I/2');
  await check(4, 2);
  expect(await sameview(`merge ${folder}`)).toMatchObject({
    exit: 2,
    stdout: expect.stringContaining('merge.model'),
  });
});
