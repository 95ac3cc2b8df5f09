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
test('the examples in the library reference pass type checking', () => {
  const examples = new Map<string, string>(
    readdirSync(`${ROOT}docs/reference`, { recursive: true, encoding: 'utf8' })
      .filter((page) => /^library.*\.md$/.test(page))
      .flatMap((page) => {
        const path = `${ROOT}docs/reference/${page}`;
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
