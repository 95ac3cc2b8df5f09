import { dirname, isAbsolute, join, relative, resolve } from 'pathe';
import { transform } from 'sucrase';
import { readableText } from '../../input/bytes.js';
import { sourceLines, sourcePlaces, ThrownByAlgorithm } from '../../refute/algorithm/describe.js';
import * as refute from '../index.js';
import { type Exports, isFile } from '../load/modules.js';
import type { ModuleReader } from '../platform.js';
import { existsSync, workerContext } from './worker-context.js';

/** Packages that a module may import. */
const PACKAGES: Readonly<Record<string, Exports>> = { sameview: refute, 'sameview/refute': refute };

/** Runs a user's JavaScript or TypeScript module from an in-memory file. */
export async function importModule(path: string, directory: string): Promise<Exports> {
  return load(isFile(path) ? resolve(directory, path) : path, directory, new Map());
}

/** Each module runs once, even with circular imports. */
function load(id: string, directory: string, known: Map<string, { exports: Exports }>): Exports {
  const ownPackage = PACKAGES[id];
  if (ownPackage !== undefined) return ownPackage;
  const file = fileOf(id);
  const before = known.get(file);
  if (before !== undefined) return before.exports;
  const module = { exports: {} };
  known.set(file, module);
  const near = (name: string) =>
    load(name.startsWith('.') ? join(dirname(file), name) : name, directory, known);
  const code = codeWithLocation(file, relative(directory, file));
  new Function('module', 'exports', 'require', code)(module, module.exports, near);
  return module.exports;
}

/** The lines that `new Function` puts before the code. The translation itself moves no line. */
const HEADER_LINES = 2;

/** Translates a file so that its errors point to their line. `name` is what the user calls it. */
function codeWithLocation(file: string, name: string): string {
  sourceLines.set(file, (line) => line - HEADER_LINES);
  sourcePlaces.set(file, (generated) => {
    const line = generated - HEADER_LINES;
    const text = readableText(workerContext.files.get(file)!).split('\n')[line - 1] ?? '';
    return { file: name, line, column: Math.max(0, text.search(/\S/)) + 1 };
  });
  try {
    return transpile(file);
  } catch (error) {
    const { loc, message } = error as Error & { loc?: { line: number; column: number } };
    if (loc === undefined) throw error;
    const reason = message.replace(/^Error transforming .*?: | \(\d+:\d+\)$/g, '');
    const at = { file: name, line: loc.line, column: loc.column };
    throw new ThrownByAlgorithm(`SyntaxError: ${reason}`, [], [], at);
  }
}

function fileOf(id: string): string {
  const file = [id, `${id}.ts`, `${id}.js`, id.replace(/\.js$/, '.ts')].find(existsSync);
  if (file === undefined || !isAbsolute(id)) throw new Error(`Cannot find module '${id}'`);
  return file;
}

/** Resolves and transpiles modules without running them. */
export function moduleReader(): ModuleReader {
  const find = (name: string, from: string) =>
    fileOf(name.startsWith('.') ? join(dirname(from), name) : name);
  return { find, toCommonJs: transpile };
}

/** Strips the types and wraps the code as a CommonJS function. */
function transpile(file: string): string {
  const { code } = transform(readableText(workerContext.files.get(file)!), {
    transforms: ['typescript', 'imports'],
    filePath: file,
    production: true,
  });
  return `'use strict';${code}\n//# sourceURL=${file}`;
}
