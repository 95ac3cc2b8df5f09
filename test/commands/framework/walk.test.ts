import { mkdirSync, mkdtempSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { DiskFiles } from '../../../src/app/cli/files/disk-files.js';
import { walkFolder } from '../../../src/commands/framework/input/walk.js';
import { emptyFolder, writerIn } from '../../folder.js';
import { testIo } from '../../io.js';
import { draws, law } from '../../law.js';

const folder = emptyFolder();
const write = writerIn(folder);
const isHidden = (name: string): boolean => name.startsWith('.');

const FOLDERS = ['in', 'in/a', 'in/a/b', 'in/z', 'in/.hidden', 'in/node_modules', 'out', 'out/c'];
const isEntered = (name: string): boolean => name !== 'node_modules' && !isHidden(name);

const anyLink = fc.record({
  from: fc.constantFrom(...FOLDERS),
  name: fc.constantFrom('0', 'link', 'zz', '.link'),
  to: fc.constantFrom(...FOLDERS),
});

/** The oracle: a fixed point over the folders and links, which never looks at the disk. */
function reachable(
  edges: readonly { readonly from: string; readonly name: string; readonly to: string }[],
): ReadonlySet<string> {
  const reached = new Set(['in']);
  for (const current of reached) {
    for (const { from, name, to } of edges) {
      if (from === current && isEntered(name)) {
        reached.add(to);
      }
    }
  }
  return reached;
}

describe.skipIf(process.platform === 'win32')('with symbolic links', () => {
  law([fc.uniqueArray(anyLink, { selector: ({ from, name }) => `${from}/${name}` })], {
    numRuns: draws(400),
  })('each reachable folder is listed once, by its real path if possible', async (links) => {
    const root = realpathSync(mkdtempSync(join(folder, 'tree-')));
    for (const path of FOLDERS) {
      mkdirSync(join(root, path));
      writeFileSync(join(root, path, 'file'), '');
    }
    for (const { from, name, to } of links) {
      symlinkSync(join(root, to), join(root, from, name));
    }

    const { files } = await walkFolder(new DiskFiles(testIo()), join(root, 'in'), isHidden);
    const paths = files.map(({ path }) => path);
    const subfolders = FOLDERS.map((to) => ({ from: dirname(to), name: basename(to), to }));
    const filesIn = (folders: ReadonlySet<string>): string[] =>
      [...folders].map((path) => join(root, path, 'file')).sort();
    expect(paths.map((path) => realpathSync(path)).sort()).toEqual(
      filesIn(reachable([...subfolders, ...links])),
    );
    expect(paths).toEqual(expect.arrayContaining(filesIn(reachable(subfolders))));
  });

  test("linked files and dangling links are listed, apart from editors' files", async () => {
    write('a', '');
    write('._a', '');
    const targets = { b: 'a', gone: 'nowhere', loop: 'loop', '.#a': 'user@host' };
    for (const [name, target] of Object.entries(targets)) {
      symlinkSync(target, join(folder, name));
    }

    const { files } = await walkFolder(new DiskFiles(testIo()), folder, isHidden);
    expect(files.map(({ path, isDangling }) => [basename(path), isDangling])).toEqual([
      ['a', false],
      ['b', false],
      ['gone', true],
      ['loop', true],
    ]);
  });
});

test.each(['node_modules', '.hidden'])('%s is entered if the walk starts there', async (name) => {
  const path = write(`${name}/a`, '');
  const { files } = await walkFolder(new DiskFiles(testIo()), dirname(path), isHidden);
  expect(files).toMatchObject([{ path, isDangling: false }]);
});

test('an unreadable folder is named, and the walk goes on', async () => {
  const locked = dirname(write('locked/a', ''));
  const path = write('open/a', '');
  const disk = new DiskFiles(testIo());
  const list = disk.list.bind(disk);
  vi.spyOn(disk, 'list').mockImplementation((listed) =>
    listed === locked ? Promise.reject(new Error('no access')) : list(listed),
  );

  expect(await walkFolder(disk, folder, isHidden)).toMatchObject({
    files: [{ path, isDangling: false }],
    subfolders: [locked, dirname(path)],
    unreadableFolders: [{ path: locked, reason: 'no access' }],
  });
});
