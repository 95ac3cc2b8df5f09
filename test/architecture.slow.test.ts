import { readdirSync, readFileSync } from 'node:fs';
import ts from 'typescript';
import { describe, expect, test } from 'vitest';
import { type Import, imports, importsOf, LAYERS, moduleOf, parse, sources } from './layers.js';

/** Modules that use no package and nothing of Node. */
const WITHOUT_PACKAGES: readonly string[] = ['kernel', 'collections', 'text', 'work'];

/** What the word "accepted" rests on: the most lines of code, types included. */
const BUDGETS = [
  { what: 'model and chain', folders: ['kernel/model/', 'kernel/chain/'], most: 780 },
  { what: 'proof', folders: ['kernel/proof/'], most: 750 },
  { what: 'set-agreement', folders: ['kernel/set-agreement/'], most: 250 },
  { what: 'Byzantine proofs', folders: ['kernel/byzantine/'], most: 120 },
];

test('every module is in one layer', () => {
  const modules = new Set([...sources.keys()].map(moduleOf));
  expect([...modules].sort()).toEqual(LAYERS.flat().sort());
});

test('a module imports only from lower layers', () => {
  const wrong = imports.filter((it) => !isAllowed(it));
  expect(imports.length).toBeGreaterThan(sources.size);
  expect(wrong.map(({ file, target }) => `${file} imports ${target}`)).toEqual([]);
});

test('inside lower-bound, every folder has a layer, and imports only from lower ones', () => {
  const folders = (
    'link chain read write requirements faults generate similarity-graph connect statements ' +
    'check levels proof byzantine set-agreement index.ts'
  ).split(' ');
  const levelOf = (file: string) =>
    folders.findLastIndex((it) => `${file}/`.startsWith(`lower-bound/${it}/`));
  const own = imports.filter(({ file }) => moduleOf(file) === 'lower-bound');
  expect(own.filter(({ file }) => levelOf(file) < 0)).toEqual([]);
  expect(own.filter(({ file, target }) => levelOf(target) > levelOf(file))).toEqual([]);
});

describe('inside refute', () => {
  /**
   * Lowest first, as in `src/topics/algorithms/analyses/index.ts`. Its own files and `solve` are on
   * top.
   */
  const FOLDERS = (
    'algorithm messages bundled runtime adversary search plain-runs counterexample stages plan ' +
    'valence'
  ).split(' ');
  const own = imports.filter(({ file }) => moduleOf(file) === 'refute');
  const levelOf = (file: string): number => {
    const [, folder, rest] = file.split('/');
    if (folder === 'solve') return FOLDERS.length + 1;
    return rest === undefined ? FOLDERS.length : FOLDERS.indexOf(folder!);
  };

  test('every folder has a layer, and imports only from lower ones', () => {
    expect(own.filter(({ file }) => levelOf(file) < 0)).toEqual([]);
    const inner = own.filter(({ target }) => moduleOf(target) === 'refute');
    expect(inner.filter(({ file, target }) => levelOf(target) > levelOf(file))).toEqual([]);
  });

  const filesWith = (pattern: RegExp): readonly string[] =>
    [...sources].flatMap(([file, { text }]) =>
      moduleOf(file) === 'refute' && pattern.test(text) ? file : [],
    );

  test('no folder in a layer above adversary/ reads the Byzantine settings directly', () => {
    const asking = filesWith(/\b(isByzantine|hasSignatures|forgeOf)\(/);
    expect(asking.filter((file) => levelOf(file) > FOLDERS.indexOf('adversary'))).toEqual([]);
  });

  test('only plan/verdict.ts creates a "proven" result', () => {
    expect(filesWith(/(?<!readonly )kind: 'proven'/)).toEqual([
      'topics/algorithms/analyses/plan/verdict.ts',
    ]);
  });

  test('nothing reads a clock', () => {
    expect(filesWith(/\b(performance\.now|Date\.now|hrtime|uptime)\(/)).toEqual([]);
  });
});

test('the code for the proof imports nothing about algorithms, logs, recovery or exercises', () => {
  const words =
    'refute isolation algorithm valence replicat\\w+ recover\\w* log spans trace exercises';
  const otherSubject = new RegExp(`\\b(${words.replaceAll(' ', '|')})[/.]`);
  // `explore/choose-page.ts` chooses among the subjects, so the proof's page starts below it.
  const commands = ['check', 'expand', 'generate', 'draw', 'explore/proof-page'];
  const reached = new Set(commands.map((it) => `commands/${it}.ts`));
  const crossing: Import[] = [];
  for (const file of reached)
    for (const it of imports.filter((one) => one.file === file && sources.has(one.target)))
      if (otherSubject.test(it.target)) crossing.push(it);
      else reached.add(it.target);
  expect(crossing).toEqual([
    { file: 'commands/chain/problem-chain.ts', target: 'similarity/problem-search/search.ts' },
  ]);
});

test('whatever a person types goes to one parser of executions', () => {
  const calling = (name: string) =>
    [...sources].flatMap(([file, { text }]) => (text.includes(` ${name}(`) ? file : [])).sort();
  const notation = (...files: string[]) => files.map((it) => `model/notation/${it}.ts`);
  expect(calling('parsePattern')).toEqual(notation('parse-pattern', 'parse'));
  expect(calling('parseTextbookName')).toEqual(notation('parse-pattern', 'textbook-name'));
  // These read the plain notation that sameview writes itself.
  const own = ['explorer/embedded-chain.ts', 'proof/check/shard/read.ts'];
  expect(calling('parseExecution')).toEqual([...own, ...notation('notation', 'parse')]);
});

test('src/commands does not import Node’s file, stream or process modules', () => {
  const isOutside = /^node:(fs|child_process|tty|process|stream)/;
  const own = imports.filter(({ file }) => moduleOf(file) === 'commands');
  expect(own.filter(({ target }) => isOutside.test(target))).toEqual([]);
});

test('there is no import cycle', () => {
  expect(cycleFrom([...sources.keys()])).toBeUndefined();
});

test('every import resolves to a source file or a package', () => {
  expect(imports.filter(({ target }) => target.endsWith('.ts') && !sources.has(target))).toEqual(
    [],
  );
});

test('no source file has a default export', () => {
  expect(
    [...sources]
      .filter(([, source]) => source.statements.some(isDefaultExport))
      .map(([file]) => file),
  ).toEqual([]);
});

test('two exported types never have the same name', () => {
  const files = new Map<string, string[]>();
  for (const [file, source] of sources)
    for (const name of exportedTypes(source)) files.set(name, [...(files.get(name) ?? []), file]);
  expect([...files].filter(([, all]) => all.length > 1)).toEqual([]);
});

test('no line is longer than 100 characters', () => {
  const isLong = (line: string): boolean =>
    [...line].length > 100 && !/^import |^ *\/\/ biome-ignore /.test(line);
  const long = ['src', 'test'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .map((file) => `${folder}/${file}`)
      .filter((file) => file.endsWith('.ts'))
      .filter((file) => readFileSync(file, 'utf8').split('\n').some(isLong)),
  );
  expect(long).toEqual([]);
});

test('no file or folder is called utils or helpers', () => {
  expect(
    [...sources.keys()].filter((file) =>
      /(^|\/)(utils?|helpers?|misc|common)(\/|\.ts$)/i.test(file),
    ),
  ).toEqual([]);
});

test.each(BUDGETS)('the kernel for $what has at most $most lines of code', ({ folders, most }) => {
  const files = [...sources].filter(([file]) => folders.some((it) => file.startsWith(it)));
  const lines = files.map(([, source]) => codeLines(source).size);
  expect(folders.filter((it) => !files.some(([file]) => file.startsWith(it)))).toEqual([]);
  expect(lines.reduce((sum, count) => sum + count, 0)).toBeLessThanOrEqual(most);
});

describe('the architecture checks detect', () => {
  const seen = (text: string) =>
    importsOf('events/a.ts', parse('events/a.ts', text)).map(({ target }) => target);

  test('imports of every form', () => {
    expect(seen("import { a } from '../kernel/model.js';")).toEqual(['kernel/model.ts']);
    expect(seen("export * from './b.js';")).toEqual(['events/b.ts']);
    expect(seen("import type { A } from '../draw/a.js';")).toEqual(['draw/a.ts']);
    expect(seen("const a = await import('node:fs');")).toEqual(['node:fs']);
    expect(seen("type A = import('../draw/a.js').A;")).toEqual(['draw/a.ts']);
    expect(seen("import 'ajv';")).toEqual(['ajv']);
  });

  test.each([
    ['lower-bound/a.ts', 'kernel/a.ts', true],
    ['kernel/a.ts', 'lower-bound/a.ts', false],
    ['kernel/a.ts', 'kernel/b.ts', true],
    ['kernel/a.ts', 'text/a.ts', false],
    ['kernel/a.ts', 'node:fs', false],
    ['input/a.ts', 'node:buffer', true],
    ['lower-bound/a.ts', 'replication/a.ts', false],
    ['index.ts', 'cli/a.ts', false],
    ['elsewhere/a.ts', 'kernel/a.ts', false],
  ])('whether the layer order allows %s to import %s', (file, target, isRight) => {
    expect(isAllowed({ file, target })).toBe(isRight);
  });

  test('exported types, classes and enums, but not the private ones', () => {
    const text =
      'export interface A {}\nexport type B = 1;\nexport class C {}\nexport enum D {}\n' +
      "interface E {}\nexport const F = 1;\nexport type { G } from './g.js';";
    expect(exportedTypes(parse('a.ts', text))).toEqual(['A', 'B', 'C', 'D']);
  });

  test('default exports in any form, and which lines are code rather than comments', () => {
    expect(
      [
        'export default 1;',
        'const a = 1;\nexport { a as default };',
        'export default function f() {}',
      ].map((it) => parse('a.ts', it).statements.some(isDefaultExport)),
    ).toEqual([true, true, true]);
    expect(codeLines(parse('a.ts', '/** a\n b */\n\n// c\nconst a = `\n`; // d\n'))).toEqual(
      new Set([4, 5]),
    );
  });
});

function isAllowed({ file, target }: Import): boolean {
  const [from, to] = [moduleOf(file), moduleOf(target)];
  if (!target.endsWith('.ts')) return !WITHOUT_PACKAGES.includes(from);
  return from === to || layerOf(to) < layerOf(from);
}

/** From 0; a module that is in no plan is in none. */
function layerOf(module: string): number {
  const layer = LAYERS.findIndex((modules) => modules.includes(module));
  return layer < 0 ? Number.NaN : layer;
}

/** The types that a file declares itself and exports; an export from another file is the same. */
function exportedTypes(source: ts.SourceFile): readonly string[] {
  return source.statements.flatMap((node) => {
    const isType =
      ts.isInterfaceDeclaration(node) ||
      ts.isTypeAliasDeclaration(node) ||
      ts.isClassDeclaration(node) ||
      ts.isEnumDeclaration(node);
    return isType && node.name !== undefined && hasModifier(node, ts.SyntaxKind.ExportKeyword)
      ? [node.name.text]
      : [];
  });
}

function hasModifier(node: ts.Node, kind: ts.SyntaxKind): boolean {
  return ts.canHaveModifiers(node) && (ts.getModifiers(node) ?? []).some((it) => it.kind === kind);
}

function isDefaultExport(node: ts.Statement): boolean {
  if (ts.isExportAssignment(node)) return true;
  const named =
    ts.isExportDeclaration(node) &&
    node.exportClause !== undefined &&
    ts.isNamedExports(node.exportClause);
  if (
    named &&
    (node.exportClause as ts.NamedExports).elements.some((it) => it.name.text === 'default')
  )
    return true;
  return hasModifier(node, ts.SyntaxKind.DefaultKeyword);
}

/** The lines on which there is anything but blanks and comments. */
function codeLines(source: ts.SourceFile): Set<number> {
  const lines = new Set<number>();
  const visit = (node: ts.Node): void => {
    if (ts.isJSDoc(node) || node.kind === ts.SyntaxKind.EndOfFileToken) return;
    const children = node.getChildren(source);
    for (const child of children) visit(child);
    if (children.length > 0 || node.getWidth(source) === 0) return;
    const [first, last] = [node.getStart(source), node.getEnd()].map(
      (position) => source.getLineAndCharacterOfPosition(position).line,
    );
    for (let line = first!; line <= last!; line++) lines.add(line);
  };
  visit(source);
  return lines;
}

/** Some files that import one another in a circle, if there are any; types count too. */
function cycleFrom(
  files: readonly string[],
  path: readonly string[] = [],
  done = new Set<string>(),
): readonly string[] | undefined {
  for (const file of files) {
    if (path.includes(file)) return [...path.slice(path.indexOf(file)), file];
    if (done.has(file)) continue;
    const next = imports
      .filter((it) => it.file === file && sources.has(it.target))
      .map(({ target }) => target);
    const cycle = cycleFrom(next, [...path, file], done);
    if (cycle !== undefined) return cycle;
    done.add(file);
  }
  return undefined;
}
