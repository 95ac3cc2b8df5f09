import { symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../../folder.js';
import { posixTest } from '../../../law.js';

const folder = emptyFolder();
const write = writerIn(folder);
const CHAIN = 'sameview/chain 1\nn=3 f=1\n000 ~ 000 p0@1-p2\n';

posixTest('check FOLDER checks each proof once, outside hidden folders and packages', async () => {
  const proofs = ['a.chain', 'b/c/D.PROOF', 'x.txt'];
  for (const path of [...proofs, '._a.chain', '.git/x.chain', 'b/node_modules/x.chain'])
    write(path, CHAIN);
  symlinkSync(folder, join(folder, 'b/loop'));
  const { stdout, stderr } = await sameview(['check', folder, '--reporter', 'json']);
  expect(
    JSON.parse(stdout).files.map(({ file }: { file: string }) => relative(folder, file)),
  ).toEqual(proofs);
  expect(stderr).not.toContain('scenarios');
});

test.each([
  ['a.chain', `# expect: rejected\n${CHAIN}`, 1, 'sameview scenarios'],
  ['a.json', '{ "format": "sameview/scenario", "version": 1 }', 2, 'sameview scenarios'],
  ['a.txt', 'not a proof', 2, 'there is no proof in or below'],
])('check FOLDER with only %s says what to do', async (path, text, exit, words) => {
  write(path, text);
  expect(await sameview(['check', folder])).toMatchObject({
    exit,
    stderr: expect.stringContaining(words),
  });
});

test('check FOLDER ends with the advice to replay its scenarios', async () => {
  write('a.chain', `# expect: rejected\n${CHAIN}`);
  write('notes.txt', 'not a proof');
  expect((await sameview(['check', folder])).stderr).toMatch(/run: sameview scenarios .*\n$/);
});

test('a folder that is named twice gets the advice about its scenarios once', async () => {
  write('a.chain', `# expect: rejected\n${CHAIN}`);
  const { stderr } = await sameview(['check', folder, folder]);
  expect(stderr.match(/this folder has scenarios/g)).toHaveLength(1);
});

posixTest('check FOLDER fails on a symbolic link to a proof that is gone', async () => {
  write('a.chain', CHAIN);
  symlinkSync(join(folder, 'moved.chain'), join(folder, 'b.chain'));
  expect(await sameview(['check', folder])).toMatchObject({
    exit: 2,
    stderr: expect.stringMatching(/cannot read .*b\.chain/),
  });
});
