import { readdirSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { dirname, join } from 'node:path/posix';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

const SRC = fileURLToPath(new URL('../src', import.meta.url));

const PACKAGE = JSON.parse(readFileSync(join(SRC, '../package.json'), 'utf8'));

/**
 * The layers, the lowest first. A module is a folder or a file directly in `src`. It imports from
 * lower layers only. `docs/explanation/architecture.md` says what is in each.
 */
export const LAYERS: readonly (readonly string[])[] = [
  ['kernel', 'collections', 'text', 'random', 'work'],
  ['input'],
  ['events', 'model'],
  ['lower-bound', 'rollback-recovery', 'replication'],
  ['refute', 'draw', 'editor'],
  ['isolation'],
  ['report'],
  ['explorer', 'language-server'],
  ['exercises'],
  ['scenario', 'compat'],
  ['commands'],
  ['cli', 'playground', 'testing', 'index'],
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

/** The folder directly in `src`, or the name of a file that stands there itself. */
export function moduleOf(file: string): string {
  return file.replace(/\.ts$/, '').split('/')[0]!;
}

/** The imports in a piece of a source file, in any form: also those of types, and later ones. */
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
