import { expect, test } from 'vitest';
import { ObservedFiles } from '../../../../src/app/playground/link/observed-files.js';

function observe(texts: Record<string, string>): { files: ObservedFiles; reads: string[] } {
  const reads: string[] = [];
  const files = new ObservedFiles(Object.entries(texts), '/work', (name) => reads.push(name));
  return { files, reads };
}

test('a file does not count as read if it is only found, or was overwritten first', async () => {
  const { files, reads } = observe({ a: '', b: '', c: '' });
  await files.status('b');
  await files.write('c', (sink) => sink.write('new'));
  for (const path of ['./a', 'a', 'c']) await files.readWhole(path);
  expect(reads).toEqual(['a']);
});

test('a script reads its imports, even one with a syntax error', async () => {
  const { files, reads } = observe({
    'main.ts': "// import './other.js';\nexport * from './lib/helper.js';",
    'lib/helper.ts': 'export const = ;',
    'other.ts': '',
  });
  await files.assertRunnable('main.ts#Mine', 'main.ts');
  expect(reads).toEqual(['main.ts', 'lib/helper.ts']);
});

test('a Python file reads its imports, but none in a comment or a string', async () => {
  const imported = {
    'a.py': '',
    'lib/__init__.py': '',
    'lib/b.py': 'from . import c',
    'lib/c.py': '',
  };
  const { files, reads } = observe({
    'main.py': '"""\nimport other\n"""\nimport os, a as x  # import other\nfrom lib import (\n b)',
    'other.py': '',
    ...imported,
  });
  await files.assertRunnable('main.py', 'main.py');
  expect(reads).toEqual(['main.py', ...Object.keys(imported)]);
});
