import { realpathSync } from 'node:fs';
import { relative } from 'node:path';
import { expect, test } from 'vitest';
import { performIsolatedTask } from '../../../../src/topics/algorithms/isolation/isolate.js';
import { emptyFolder, writerIn } from '../../../folder.js';
import { tool } from '../../../tool.js';

const folder = emptyFolder();
const write = writerIn(folder);

/** Loads a file, and returns what that did, as in `read lib/a.js`. */
async function accessesOf(name: string, code: readonly string[]): Promise<readonly string[]> {
  write(name, code.join('\n'));
  const directory = realpathSync(folder);
  const accesses: string[] = [];
  await performIsolatedTask(
    { reference: `./${name}`, directory, job: { kind: 'load', setting: { n: 3, f: 1 } } },
    {
      timeout: 30_000,
      memory: 512,
      workingDirectory: directory,
      onFileAccess: ({ kind, path }) =>
        accesses.push(`${kind} ${relative(directory, path).replaceAll('\\', '/')}`),
    },
  );
  return accesses;
}

test('a JavaScript module reports each file that it imports, reads or looks for', async () => {
  write('lib/static.mjs', "import './nested.cjs';");
  write('lib/nested.cjs', "try { require('./optional'); } catch {}");
  write('dynamic.mjs', '');
  const accesses = await accessesOf('mine.mjs', [
    "import './lib/static.mjs';",
    "import { existsSync, readdirSync, writeFileSync } from 'node:fs';",
    "import { readFile } from 'node:fs/promises';",
    "import('./dynamic.mjs');",
    "import('./later.mjs').catch(() => {});",
    "readFile(new URL('table.json', import.meta.url)).catch(() => {});",
    "existsSync('flag'), readdirSync('lib'), writeFileSync('log', '');",
  ]);

  const read = ['lib/static.mjs', 'lib/nested.cjs', 'lib/optional.js', 'lib/package.json'];
  read.push('dynamic.mjs', 'later.mjs', 'table.json', 'flag');
  const expected = [...read.map((path) => `read ${path}`), 'list lib', 'write log'];
  expect(accesses).toEqual(expect.arrayContaining(expected));
});

test('a TypeScript module reports its tsconfig.json and an alias’s missing target', async () => {
  write('tsconfig.json', '{ "extends": "./base.json" }');
  write('base.json', '{ "compilerOptions": { "paths": { "@/*": ["./lib/*"] } } }');
  const accesses = await accessesOf('mine.ts', ["export { rounds } from '@/bound';"]);

  const expected = ['read tsconfig.json', 'read base.json', 'read lib/bound.ts'];
  expect(accesses).toEqual(expect.arrayContaining(expected));
});

test('a Python file reports each file that it uses, even if it then exits', async (context) => {
  tool('Python', context);
  write('lib/bound.py', '');
  write('table.txt', '');
  const accesses = await accessesOf('mine.py', [
    'import contextlib, importlib, os, sys',
    'sys.path.append("lib")',
    'importlib.import_module("bo" + "und")',
    'with contextlib.suppress(ImportError): import later',
    'open("table.txt"), os.path.exists("flag"), os.listdir("lib"), open("log", "w")',
    'os._exit(1)',
  ]);

  const read = ['__init__.py', 'lib/bound.py', 'later.py', 'lib/later.py', 'table.txt', 'flag'];
  const expected = [...read.map((path) => `read ${path}`), 'list lib', 'write log'];
  expect(accesses).toEqual(expect.arrayContaining(expected));
  expect(accesses).not.toContain('list ');
});

test('os.stat works as a class attribute, as in the pathlib of Python 3.10', async (context) => {
  tool('Python', context);
  const accesses = await accessesOf('accessor.py', [
    'import os',
    'class Accessor: stat = os.stat',
    'Accessor().stat("flag")',
  ]);

  expect(accesses).toContain('read flag');
});
