import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commandsOf } from '../../../src/scenario/command-line.js';
import { sharedFolder } from '../../folder.js';
import { slowTest } from '../../law.js';
import { pipeline } from './pipeline.js';
import { sameview } from './sameview.js';

const folder = sharedFolder();

const SPLIT_EXECUTIONS = [
  'draw 000 p0@1-p2',
  'similar 0000 p0@1-p3 0000 p0@1:p1 -f 1',
  'view -f 1 000 p0!1-p2 --failures send-omission',
  'run floodset 0111 p0@1:p1 p1@2:p2 -f 2',
];

const SLIPS = [
  'prove -n 3 -f 1',
  'verfy a.chain',
  'chekc a.chain',
  'help recover zigzg',
  'answer.chain',
  'generate',
  'similar 000',
  'generate -n 3 -t 1',
  'generate -n 3 --fauly 1',
  'generate -n 3 -f 1 --fromat json',
  'generate -n three -f 1',
  'generate -n 3 -f',
  'schema chains',
  ...SPLIT_EXECUTIONS,
  'draw 000 -o a.jpg',
  'worksheet -o s.docx',
  'generate -n 3 -f 1 -o chain.svg',
  'graph -n 3 -f 1 -o graph.dot',
  'lesson -o lesson.pdf',
];

slowTest(
  'each typical mistake gets a usage error that explains it, and writes no file',
  async () => {
    let transcript = '';
    for (const line of SLIPS) {
      const { exit, stdout, stderr } = await pipeline(commandsOf(line), folder);
      expect({ exit, stdout }, line).toEqual({ exit: 2, stdout: '' });
      transcript += `$ sameview ${line}\n${stderr}\n`;
    }
    expect(readdirSync(folder)).toEqual([]);
    await expect(transcript).toMatchFileSnapshot('words/slips.txt');
  },
);

test.each([...SPLIT_EXECUTIONS, 'similar 000'])(
  'the error for the command "%s" suggests a corrected command that works',
  async (line) => {
    const [, fixed = ''] = /try: sameview (.*)/.exec((await sameview(line)).stderr) ?? [];
    const { exit, stderr } = await sameview(fixed);
    expect(stderr).toBe('');
    expect(exit).toBeLessThanOrEqual(1);
  },
);

test('the value of a numeric option is not mistaken for the inputs of an execution', async () => {
  const { exit, stderr } = await sameview('view -f 1 p0@1');
  expect(exit).toBe(2);
  expect(stderr).not.toContain('needs quotes');
});

test('hints use double quotes on Windows', async () => {
  const world = { env: { OS: 'Windows_NT' } };
  expect((await sameview('draw 000 p0@1', world)).stderr).toContain('draw "000 p0@1"');
  expect((await sameview('similar', world)).stderr).not.toMatch(/try: .*'/);
});
