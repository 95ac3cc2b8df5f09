import { readdirSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { dirname, join } from 'node:path/posix';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

const SRC = fileURLToPath(new URL('../src', import.meta.url));

const PACKAGE = JSON.parse(readFileSync(join(SRC, '../package.json'), 'utf8'));

/**
 * The entries of each folder of `src` that has an order. An entry imports only from earlier ones,
 * so two entries that a space separates do not import each other. See `src/README.md`.
 */
export const LAYERS: Readonly<Record<string, readonly string[]>> = {
  '': [
    'kernel',
    'support',
    'model',
    'similarity',
    'proof',
    'draw',
    'report',
    'explorer scenario',
    'commands',
    'topics',
    'app',
    'index.ts',
  ],
  'support/': ['collections text random.ts work.ts', 'input'],
  'similarity/': ['similar.ts link', 'chain', 'generate graph problem-search', 'connect'],
  'proof/': [
    'read',
    'write requirements',
    'faults',
    'verdict',
    'statements',
    'check lemmas',
    'fix',
    'next',
    'advice',
    'levels byzantine set-agreement',
    'plan',
    'index.ts',
  ],
  'draw/': ['model', 'layout', 'render', 'board graph table', 'output', 'index.ts'],
  'topics/': ['algorithms replication rollback-recovery', 'teaching'],
  'topics/algorithms/': [
    'catalogue.ts codes.ts json-headers.ts',
    'reported-codes.ts',
    'algorithm',
    'engine',
    'analyses',
    'isolation',
    'report',
    'page',
    'commands',
    'cli library',
    'index.ts testing.ts fast-check.ts root-exports.ts topic.ts',
    'explore.ts cli.ts playground-page.ts playground-worker.ts imported-files.ts',
  ],
  'topics/algorithms/engine/': ['runtime', 'adversary', 'search', 'plain-runs', 'counterexample'],
  'topics/algorithms/analyses/': [
    'stages',
    'plan',
    'valence refute.ts explanation.ts failure-after.ts',
    'replay.ts solve',
    'index.ts',
  ],
  'app/': ['topics.ts', 'program language-server step-page', 'cli playground', 'library'],
};

/** The names of the entry files that a topic may have at the top of its folder. */
const TOPIC_ENTRIES = [
  'topic.ts',
  'codes.ts',
  'index.ts',
  'testing.ts',
  'fast-check.ts',
  'root-exports.ts',
  'explore.ts',
  'explore-subject.ts',
  'step-page.ts',
  'cli.ts',
  'catalogue.ts',
  'json-headers.ts',
  'playground-page.ts',
  'playground-worker.ts',
  'imported-files.ts',
];

/** A file of `src` imports another one, or a package; paths begin in `src`. */
export interface Import {
  readonly file: string;
  readonly target: string;
}

/** All source files by their path from `src`. */
export const sources: ReadonlyMap<string, ts.SourceFile> = new Map(
  readdirSync(SRC, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => file.replaceAll(sep, '/'))
    .map((file) => [file, parse(file, readFileSync(join(SRC, file), 'utf8'))]),
);

export const imports: readonly Import[] = [...sources].flatMap(([file, source]) =>
  importsOf(file, source),
);

export function parse(file: string, text: string): ts.SourceFile {
  return ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
}

/** The entry of `folder` that holds a file, or undefined if the file is elsewhere. */
export function entryOf(folder: string, file: string): string | undefined {
  return file.startsWith(folder) ? file.slice(folder.length).split('/')[0] : undefined;
}

/** The entries of a folder in `LAYERS`, in their order. */
export function entriesOf(folder: string): readonly string[] {
  return LAYERS[folder]!.flatMap((layer) => layer.split(' '));
}

export function isTopicEntry(file: string): boolean {
  return TOPIC_ENTRIES.includes(/^topics\/[^/]+\/(.+)/.exec(file)?.[1] ?? '');
}

/** The imports in a part of a source file, in any form: also those of types, and later ones. */
export function importsOf(file: string, node: ts.Node): readonly Import[] {
  const specifier = specifierOf(node);
  const found = specifier === undefined ? [] : [{ file, target: targetOf(file, specifier) }];
  ts.forEachChild(node, (child) => {
    found.push(...importsOf(file, child));
  });
  return found;
}

function specifierOf(node: ts.Node): string | undefined {
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node))
    return literal(node.moduleSpecifier);
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument))
    return literal(node.argument.literal);
  if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword)
    return literal(node.arguments[0]);
  return undefined;
}

function literal(node: ts.Node | undefined): string | undefined {
  return node !== undefined && ts.isStringLiteralLike(node) ? node.text : undefined;
}

/** The source file that a specifier means, from `src` on; a package keeps its name. */
function targetOf(file: string, specifier: string): string {
  const mapped = Object(PACKAGE.imports[specifier]).default as string | undefined;
  if (mapped !== undefined) return mapped.replace('./src/', '');
  if (!specifier.startsWith('.')) return specifier;
  return join(dirname(file), specifier).replace(/\.js$/, '.ts');
}
