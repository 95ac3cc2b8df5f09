import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';
import { sharedFolder } from '../folder.js';
import { slowTest } from '../law.js';

const folder = sharedFolder();

describe('generate', () => {
  slowTest.each([
    ['textbook', 325],
    ['short', 63],
  ])('--strategy %s gives %i links, and works with draw', async (strategy, links) => {
    const { stdout } = await sameview(`generate -n 5 -f 2 --strategy ${strategy} --no-names`);
    expect(stdout.trimEnd().split('\n').slice(3)).toHaveLength(links + 1);
    expect((await sameview(`draw -n 5 -f 2 --strategy ${strategy} --at ${links}`)).exit).toBe(0);
    expect((await sameview(`draw -n 5 -f 2 --strategy ${strategy} --at ${links + 1}`)).exit).toBe(
      2,
    );
    expect(
      (await sameview(`worksheet -n 5 -f 2 --strategy ${strategy} --seed 1 --edition 2 --solution`))
        .exit,
    ).toBe(0);
  });

  slowTest.each(['chain', 'ndjson'])(
    'a long %s file equals the standard output, which is written in smaller chunks',
    async (format) => {
      const line = `generate -n 7 -f 5 --count 20000 --format ${format}`;
      const file = join(folder, `long.${format}`);
      await sameview([...line.split(' '), '-o', file]);
      const { stdout } = await sameview(line);
      expect(stdout.length).toBeGreaterThan(1_500_000);
      expect(readFileSync(file).equals(Buffer.from(stdout))).toBe(true);
    },
  );

  test('with --from, the first execution is written without a witness', async () => {
    const { stdout } = await sameview('generate -n 3 -f 1 --from 3 --count 2 --no-names');
    expect(stdout.split('\n').slice(3)).toEqual(['100 p0@1', '~p2 100 p0@1-p2', '']);
  });

  test('--from and --count write the matching slice of the whole chain', async () => {
    const whole = (await sameview('generate -n 4 -f 2 --no-names')).stdout.split('\n').slice(3, -1);
    for (const from of [0, 1, 50, 147, 148]) {
      const part = (await sameview(`generate -n 4 -f 2 --no-names --from ${from} --count 3`)).stdout
        .split('\n')
        .slice(3, -1);
      expect(part.map((line) => line.replace(/^~p\d+ /, ''))).toEqual(
        whole.slice(from, from + 3).map((line) => line.replace(/^~p\d+ /, '')),
      );
    }
  });

  test('with zero rounds, the chain only flips the inputs one by one', async () => {
    const { stdout } = await sameview('generate -n 2 -f 0 --no-names');
    expect(stdout.split('\n').slice(3)).toEqual(['00', '~p1 10', '~p0 11', '']);
  });
});

describe('generate --strategy shortest', () => {
  test('--from and --count write a slice of the shortest chain', async () => {
    const whole = (await sameview('generate -n 4 -f 1 --strategy shortest')).stdout.split('\n');
    const part = (
      await sameview('generate -n 4 -f 1 --strategy shortest --from 2 --count 3')
    ).stdout.split('\n');
    expect(part.slice(0, 3)).toEqual(whole.slice(0, 3));
    expect(part.slice(4)).toEqual([...whole.slice(6, 8), '']);
  });
});

describe('generate --shard', () => {
  test.each([1, 2, 7, 20])(
    '%i shards together form the whole chain, and adjacent shards share one execution',
    async (k) => {
      const executions = async (options: string) =>
        (await sameview(`generate -n 3 -f 1 ${options}`)).stdout
          .split('\n')
          .slice(3, -1)
          .map((line) => line.replace(/^~p\d+ /, '').replace(/ *#/, ' #'));
      const whole = await executions('');
      const parts: string[][] = [];
      for (let i = 1; i <= k; i++) parts.push(await executions(`--shard ${i}/${k}`));
      expect(parts.flatMap((part, i) => (i === 0 ? part : part.slice(1)))).toEqual(whole);
    },
  );

  test('writes a shard of a chain with more than 10^190 links', async () => {
    const { exit, stdout } = await sameview(
      `generate -n 100 -f 98 --shard 5/1${'0'.repeat(190)} --format ndjson`,
    );
    expect(exit).toBe(0);
    expect((await sameview('check -', { stdin: stdout })).stdout).toMatch(
      /^unfinished: \d\d links, but not the lower bound /,
    );
  });
});

test('the extension .proof selects the proof format', async () => {
  const path = join(folder, 'mine.proof');
  expect(await sameview(['generate', '-n', '4', '-f', '2', '-o', path])).toMatchObject({ exit: 0 });
  expect(readFileSync(path, 'utf8')).toBe(
    (await sameview('generate -n 4 -f 2 --format proof')).stdout,
  );
  expect(await sameview(['check', path])).toMatchObject({
    exit: 0,
    stdout: expect.stringContaining('expands to 148 links from 0000 to 1111'),
  });
});
