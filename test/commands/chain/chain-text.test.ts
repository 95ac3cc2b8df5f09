import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DiskFiles } from '../../../src/app/cli/files/disk-files.js';
import { chainText } from '../../../src/commands/chain/chain-text.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { sameview } from '../../app/cli/sameview.js';
import { testIo } from '../../io.js';
import { posixTest, slowTest } from '../../law.js';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'sameview-'));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

const generate = (options: string) =>
  sameview(['generate', ...options.split(' '), '-o', join(folder, 'out')]);

test.each([
  ['-n 4 -f 2', '1 kB for 148 links'],
  ['-n 4 -f 2 --format coq', '1 kB for 148 links'],
  ['-n 30 -f 28 --count 1000000000000001', '33 PB for 1,000,000,000,000,000 links'],
  ['-n 5 -f 2 --agreement 2', 'simplices'],
])('generate %s writes nothing if the file cannot fit', async (options, size) => {
  vi.spyOn(DiskFiles.prototype, 'freeSpace').mockResolvedValue(100n);
  const { exit, stderr } = await generate(options);
  expect(stderr).toContain(`${size}, but the disk has only 100 bytes free`);
  expect(exit).toBe(2);
  expect(readdirSync(folder)).toEqual([]);
});

test('expand writes nothing if the chain of a sketch cannot fit on any disk', async () => {
  vi.spyOn(DiskFiles.prototype, 'freeSpace').mockResolvedValue(10n ** 15n);
  const sketch = join(folder, 'a.chain');
  writeFileSync(sketch, 'sameview/chain 1\nn=40 f=30\nα^0 ≈ α^1\n');
  const { stderr } = await sameview(['expand', sketch, '-o', join(folder, 'out')]);
  expect(stderr).toMatch(/at least .* · 10\^\d+ bytes for .* links, but the disk has only 1 PB/);
  expect(readdirSync(folder)).toEqual(['a.chain']);
});

test('a file that just fits is written, and so is standard output', async () => {
  const free = vi.spyOn(DiskFiles.prototype, 'freeSpace').mockResolvedValue(0n);
  const { stdout } = await sameview('generate -n 4 -f 2');
  free.mockResolvedValue(BigInt(Buffer.byteLength(stdout)));
  expect(stdout).toMatch(/^sameview\/chain/);
  expect(await generate('-n 4 -f 2')).toMatchObject({ exit: 0 });
});

posixTest('a file has limited space, but a device does not', async () => {
  const files = new DiskFiles(testIo({}));
  expect(await files.freeSpace(join(folder, 'out'))).toBeGreaterThan(0n);
  expect(await files.freeSpace('/dev/null')).toBeUndefined();
});

slowTest.each([
  { format: 'chain', names: false },
  { format: 'chain' },
  { format: 'ndjson' },
] as const)(
  'the estimate for a long chain is below its size, but over half of it: %j',
  (options) => {
    const text = chainText(textbook({ n: 8, f: 5, rounds: 5 }), { ...options, count: 1_000_001n });
    let bytes = 0;
    for (const chunk of text.chunks) bytes += chunk.length;
    const estimate = Number(text.size!.minBytes(BigInt(bytes)));
    expect(estimate).toBeLessThan(bytes);
    expect(estimate).toBeGreaterThan(bytes / 2);
  },
);
