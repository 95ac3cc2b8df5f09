import { readdirSync, readFileSync } from 'node:fs';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { ROOT } from '../folder.js';

const OPTIONS = {
  module: ts.ModuleKind.NodeNext,
  strict: true,
  skipLibCheck: true,
  types: ['node'],
  lib: ['lib.es2023.d.ts'],
};

// An example with a wrong field still runs, and prints something. `npm run build` writes the types.
test('the examples of the library and of algorithms pass strict type checking', () => {
  const examples = new Map<string, string>(
    ['docs', 'docs/more', 'test/docs/transcripts']
      .flatMap((folder) => readdirSync(ROOT + folder).map((page) => `${ROOT}${folder}/${page}`))
      .filter((path) => /\/(?:library[\w-]*|more\/algorithms)\.md$/.test(path))
      .flatMap((path) => {
        const blocks = readFileSync(path, 'utf8').matchAll(/^```ts (\S+)\n([\s\S]*?)^```$/gm);
        return Array.from(blocks, ([, name, code]) => [`${path}/${name}`, code!] as const);
      }),
  );
  const host = ts.createCompilerHost(OPTIONS);
  host.readFile = (file) => examples.get(file) ?? ts.sys.readFile(file);
  const program = ts.createProgram([...examples.keys()], OPTIONS, host);
  expect(examples.size).toBeGreaterThan(20);
  expect(ts.formatDiagnostics(program.getSemanticDiagnostics(), host)).toBe('');
});
