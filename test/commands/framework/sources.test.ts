import { expect, test } from 'vitest';
import type { Files } from '../../../src/commands/framework/host/files.js';
import { Sources } from '../../../src/commands/framework/input/sources.js';
import { PLAIN } from '../../../src/report/style.js';
import { bytesOf } from '../../../src/support/input/bytes.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

/** A file system in which every path has this content and kind. */
function holding(bytes: Uint8Array, kind = 'file'): Sources {
  const files = { status: async () => ({ kind, size: bytes.length }), read: () => [bytes] };
  return new Sources(files as unknown as Files);
}

function lineOf(sources: Sources, line: number): Promise<string | undefined> {
  return sources.renderWithSources(PLAIN, (style) => style.sourceLine?.('a', line));
}

test.each([
  ['UTF-8 with a byte-order mark', bytesOf('\ufeffé\nP1 – x')],
  ['CR LF', bytesOf('é\r\nP1 – x\r\n')],
  ['colour', bytesOf('é\n\x1b[32mP1 – x\x1b[0m')],
  ['UTF-16', Buffer.from('\ufeffé\nP1 – x', 'utf16le')],
])('an error excerpt shows the lines of a file with %s as typed', async (_, bytes) => {
  const lines = await Promise.all([1, 2, 3].map((line) => lineOf(holding(bytes), line)));
  expect(lines).toEqual(['é', 'P1 – x', undefined]);
});

test('does not open a named pipe a second time', async () => {
  expect(await lineOf(holding(bytesOf('a\n'), 'other'), 1)).toBeUndefined();
});

test('keeps only whole lines from the beginning of a long stream', async () => {
  const sources = holding(bytesOf(''));
  const chunks = ['first\n', 'x'.repeat(8 << 20), 'x\n', 'last\n'].map((it) => bytesOf(it));
  const passed = [];
  for await (const chunk of sources.record('a', chunks)) passed.push(chunk.length);
  expect(passed).toEqual(chunks.map((it) => it.length));
  const lines = await Promise.all([1, 2, 3].map((line) => lineOf(sources, line)));
  expect(lines).toEqual(['first', undefined, undefined]);
});

const CHAIN = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p2 000 p0@1-p2 # why?\n';

slowTest(
  'errors quote the source line from stdin, but not in machine-readable reports',
  async () => {
    const { stdout } = await sameview(['check', '-'], { stdin: CHAIN });
    expect(stdout).toContain('\n\n  3 │ 000\n  4 │ ~p2 000 p0@1-p2 # why?\n    │  ^^\n');
    for (const reporter of ['json', 'sarif', 'junit'])
      expect(
        (await sameview(['check', '-', '--reporter', reporter], { stdin: CHAIN })).stdout,
      ).not.toMatch('│');
  },
);

test('an error in a command-line argument quotes that argument', async () => {
  const { stderr } = await sameview(['similar', '000', '000 p7@1', '-f', '1']);
  expect(stderr).toContain('\n\n  1 │ 000 p7@1\n    │     ^');
});
