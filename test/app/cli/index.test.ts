import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';
import { slowTest } from '../../law.js';
import { sameview as inShell } from './sameview.js';

test.each([
  'check -n 3 -f 1 --reporter json',
  'similar 000 100 -f 1 --json',
  'view 010 -f 1 --json',
  'graph -n 3 -f 1 --json',
  'recover simulate --messages 20 --format json',
  'refute floodset -n 3 -f 1 -r 1 --json',
])('the library returns the same output and JSON data as the CLI: %s', async (line) => {
  const plain = line.replace(/ --(\w+ )?json$/, '');
  const data = JSON.parse((await inShell(line)).stdout);
  expect(await sameview(plain)).toMatchObject({ ...(await inShell(plain)), data });
});

slowTest(
  'with files in memory, the disk is neither read nor written, and no module runs',
  async () => {
    const made = await sameview('generate -n 3 -f 1 -o in-memory.chain', { files: {} });
    expect(existsSync('in-memory.chain')).toBe(false);
    const files = made.written;
    expect((await sameview('check ./in-memory.chain', { files })).exit).toBe(0);
    for (const [line, code] of [
      ['check examples/first-steps/hurry.chain', 'file.unreadable'],
      ['refute ./examples/consensus/consensus.ts -n 3 -f 1 -r 1', 'usage'],
    ] as const) {
      expect((await sameview(line)).exit).toBe(1);
      expect(await sameview(line, { files })).toMatchObject({
        findings: [{ diagnostic: { code } }],
      });
    }
  },
);

test('shard results are saved, resumed and merged with in-memory files', async () => {
  const shard = (i: number) =>
    `check -n 3 -f 1 --strategy textbook --shard ${i}/2 --resume --result out/${i}.json`;
  const line = `${shard(1)} | ${shard(2)} | ${shard(2)} | merge out/`;
  expect(await sameview(line, { files: {} })).toMatchObject({
    exit: 0,
    stderr: expect.stringContaining('out/2.json: already checked.\n'),
  });
});

test('the library returns the line and column of each error and note', async () => {
  const stdin = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p2 000 p0@1–p2\n';
  expect(await sameview(['check', '-'], { stdin })).toMatchObject({
    exit: 1,
    findings: [{ diagnostic: { code: 'link.view-differs', at: { line: 4, column: 2 } } }],
    notes: [{ source: '<stdin>', at: { line: 4, column: 13 } }],
  });
});

slowTest('a pipeline run by the library fails if an output exceeds 256 MiB', async () => {
  const { exit, stderr } = await sameview('generate -n 9 -f 7 --format ndjson | check -');
  expect([exit, stderr]).toEqual([2, expect.stringContaining('limited to 256 MiB')]);
});

test('an abort signal stops a long-running command', async () => {
  const signal = AbortSignal.timeout(20);
  await expect(sameview('check -n 20 -f 18 --jobs 1', { signal })).rejects.toThrow(/timeout/);
});

test('commands that need a shell are rejected', async () => {
  await expect(sameview('check a > b')).rejects.toThrow(SyntaxError);
  expect((await sameview('lsp')).stderr).toContain('run sameview from a terminal');
});
