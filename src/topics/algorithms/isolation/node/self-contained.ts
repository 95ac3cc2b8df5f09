import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { ModuleDeclaration, Program, Statement } from 'acorn';

type Edit = readonly [start: number, end: number, text: string];

/** An export's name, and the variable that holds it. */
type Binding = readonly [name: string, variable: string];

/** TypeScript that is more than JavaScript with types, which needs the full transpiler. */
const NON_ERASABLE_SYNTAX = /\b(namespace|module|enum|declare|accessor|using)\s+[\w$'"]|@\w/;

/**
 * The CommonJS form of a JavaScript or TypeScript file that imports nothing but types. Returns
 * undefined for any other file.
 */
export function selfContainedFile(file: string): string | undefined {
  const isTypeScript = /(?<!\.d)\.m?ts$/.test(file);
  if (!(isTypeScript || /\.[cm]?js$/.test(file)) || !existsSync(file)) return undefined;
  const source = readFileSync(file, 'utf8');
  const code = isTypeScript ? withoutTypes(source) : source;
  return code === undefined ? undefined : selfContainedAsCommonJs(code);
}

/** Removes the types, and keeps the lines. Undefined if that is not enough, or not possible. */
function withoutTypes(source: string): string | undefined {
  if (NON_ERASABLE_SYNTAX.test(source)) return undefined;
  const { transform }: typeof import('sucrase') = createRequire(import.meta.url)('#type-stripper');
  try {
    return transform(source, { transforms: ['typescript'], disableESTransforms: true }).code;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/**
 * Converts a JavaScript module without imports to CommonJS, keeping its lines. Most algorithms are
 * such modules, and this saves the half second that it takes to load a transpiler. Returns
 * undefined for any other source.
 */
export function selfContainedAsCommonJs(source: string): string | undefined {
  if (/\b(import|require)\b|\bexport(?! default)\s+default\b|^#!/.test(source)) return undefined;
  const program = parsed(source);
  if (!program) return undefined;
  const edits: Edit[] = [];
  const bindings: Binding[] = [];
  for (const statement of program.body) {
    const converted = convertedExport(statement);
    if (converted === undefined) return undefined;
    edits.push(...converted.edits);
    bindings.push(...converted.bindings);
  }
  const code = edits.reduceRight(
    (text, [start, end, inserted]) =>
      text.slice(0, start) + inserted + text.slice(start, end).replace(/.+/g, '') + text.slice(end),
    source,
  );
  const exported = bindings.map(([name, variable]) => `${name}: ${variable}`);
  const end = edits.length === 0 ? '' : `;module.exports = { __esModule: true, ${exported} };`;
  return `'use strict';${code}\n${end}`;
}

function parsed(source: string): Program | undefined {
  const { parse }: typeof import('acorn') = createRequire(import.meta.url)('acorn');
  try {
    return parse(source, { ecmaVersion: 'latest', sourceType: 'module' });
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Undefined for a form of export that is left to the transpiler. */
function convertedExport(
  node: Statement | ModuleDeclaration,
): { readonly edits: readonly Edit[]; readonly bindings: readonly Binding[] } | undefined {
  if (!node.type.startsWith('Export')) return { edits: [], bindings: [] };
  if (node.type === 'ExportDefaultDeclaration') {
    if (node.declaration.type.endsWith('Declaration')) return undefined;
    const edit = [node.start, node.start + 'export default'.length, 'const $default ='] as const;
    return { edits: [edit], bindings: [['default', '$default']] };
  }
  if (node.type !== 'ExportNamedDeclaration' || !node.declaration) return undefined;
  const { declaration } = node;
  const ids = 'id' in declaration ? [declaration.id] : declaration.declarations.map(({ id }) => id);
  const names = ids.flatMap((it) => (it.type === 'Identifier' ? [it.name] : []));
  if (names.length < ids.length) return undefined;
  return { edits: [[node.start, declaration.start, '']], bindings: names.map((it) => [it, it]) };
}
