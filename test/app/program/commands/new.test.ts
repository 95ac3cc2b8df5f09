import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { emptyFolder, ROOT, writerIn } from '../../../folder.js';
import { sameview } from '../../cli/sameview.js';

const folder = emptyFolder();

test.each([
  ['python', 'floodset.py'],
  ['typescript', 'floodset.ts'],
  ['java', 'FloodSet.java'],
  ['c', 'floodset.c'],
])('"new %s" prints the example file %s, which has fewer than 68 lines', async (language, name) => {
  const { exit, stdout } = await sameview(['new', language]);
  expect(exit).toBe(0);
  expect(stdout).toBe(readFileSync(`${ROOT}examples/floodset/${name}`, 'utf8'));
  expect(stdout.split('\n').length).toBeLessThan(68);
});

test('a starter file begins with a refute command that uses the file’s own name', async () => {
  const file = join(folder, 'my $& algorithm.py');
  expect((await sameview(['new', 'python', '-o', file])).exit).toBe(0);
  expect(readFileSync(file, 'utf8').split('\n')[0]).toBe(
    `# Test it: sameview refute '${file.replaceAll('\\', '/')}' -n 4 -f 2`,
  );
});

test('an existing file is only overwritten with --force', async () => {
  const file = writerIn(folder)('mine.py', 'a day of work');
  const { exit, stderr } = await sameview(['new', 'python', '-o', file]);
  expect(stderr).toContain('the file already exists');
  expect([exit, readFileSync(file, 'utf8')]).toEqual([2, 'a day of work']);
  await sameview(['new', 'python', '-o', file, '--force']);
  expect(readFileSync(file, 'utf8')).toContain('class Process');
});

test("an output file needs the language's extension", async () => {
  const file = join(folder, 'mine.py');
  const { exit, stderr } = await sameview(['new', 'java', '-o', file]);
  expect(stderr).toContain('needs the extension .java');
  expect([exit, existsSync(file)]).toEqual([2, false]);
});
