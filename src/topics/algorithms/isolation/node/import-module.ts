import { existsSync, readFileSync } from 'node:fs';
import Module, { createRequire } from 'node:module';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { types } from 'node:util';
import { compileFunction } from 'node:vm';
import type { Jiti, JitiOptions } from 'jiti';
import { INSTANCE_SUFFIX, sourceLines } from '../../algorithm/describe.js';
import type { ModuleFactory } from '../load/link.js';
import { runModules } from '../load/link.js';
import { jsonModule } from '../load/module-graph.js';
import { type Exports, isFile, type Translations } from '../load/modules.js';
import type { ModuleReader } from '../platform.js';
import { selfContainedFile } from './self-contained.js';

const require = createRequire(import.meta.url);

/**
 * Runs a user's file or package with the fastest loader that can handle it. The last resort is the
 * transpiler jiti, whose output is cached in `translations`.
 */
export async function importModule(
  path: string,
  directory: string,
  translations: Translations,
): Promise<Exports> {
  const file = isFile(path) ? resolve(directory, path) : undefined;
  return inStrictMode(
    file ?? join('node_modules', path),
    async () =>
      (await importNatively(file)) ??
      importWithoutTypes(file) ??
      importByJiti(file ?? path, directory, translations),
  );
}

/** Tries Node's faster native loader first, and falls back to jiti. */
async function importNatively(file: string | undefined): Promise<Exports | undefined> {
  if (file === undefined || !/\.[cm]?js$/.test(file)) return undefined;
  try {
    return (await import(pathToFileURL(file).href)) as Exports;
  } catch (error) {
    if (isModuleFormatError(error)) return undefined;
    throw error;
  }
}

/** Most TypeScript algorithms only need their types removed, which is much faster than jiti. */
function importWithoutTypes(file: string | undefined): Exports | undefined {
  const code = file !== undefined && /\.m?ts$/.test(file) ? selfContainedFile(file) : undefined;
  // The transpiler also provides top-level await, and the variables of CommonJS.
  if (code === undefined || /\b(await|__dirname|__filename)\b/.test(code)) return undefined;
  const run = compileFunction(code, ['module', 'exports'], { filename: file! });
  return runModules([{ file: file!, code, imports: {} }], [run as ModuleFactory], () => undefined);
}

/**
 * Whether Node may have rejected the module's format. If the module itself threw such an error, the
 * next loader runs it again and reports the error.
 */
function isModuleFormatError(error: unknown): boolean {
  // With loader hooks, errors are reconstructed from another thread, so they are not native.
  if (!(types.isNativeError(error) || error instanceof Error)) return false;
  return error instanceof SyntaxError || 'code' in error || /ES module scope/.test(error.message);
}

async function importByJiti(
  id: string,
  directory: string,
  translations: Translations,
): Promise<Exports> {
  const translator = jitiFor(id, directory);
  const jiti = createJiti(directory, {
    ...translator.options,
    alias: entryPointAliases(resolve(directory, id)),
    transform(transformOptions) {
      const key = JSON.stringify([
        transformOptions.filename,
        transformOptions.async,
        transformOptions.source,
      ]);
      const code = translations.get(key) ?? translator.transform(transformOptions);
      translations.set(key, code);
      sourceLines.set(transformOptions.filename ?? '', (line, column) =>
        sourceLine(code, line, column),
      );
      return { code };
    },
  });
  return jiti.import(id);
}

/** Transpiling hoists imports, which shifts the lines below them. */
function sourceLine(code: string, line: number, column: number): number {
  const [, map] = SOURCE_MAP.exec(code) ?? [];
  if (map === undefined) return line;
  const entry = new Module.SourceMap(JSON.parse(Buffer.from(map, 'base64').toString())).findEntry(
    line - 1,
    column - 1,
  );
  return 'originalLine' in entry ? entry.originalLine + 1 : line;
}

const SOURCE_MAP = /\/\/# sourceMappingURL=data:[^,]*,(\S+)\s*$/;

/**
 * Creates a jiti instance that uses the nearest tsconfig.json's `paths`, if the file is readable.
 */
function jitiFor(id: string, directory: string): Jiti {
  const options = { fsCache: false, moduleCache: false, interopDefault: false, sourceMaps: true };
  try {
    return createJiti(directory, { ...options, tsconfigPaths: isAbsolute(id) && dirname(id) });
  } catch {
    return createJiti(directory, options);
  }
}

/** Loads jiti on first use, because most JavaScript modules do not need it. */
function createJiti(directory: string, options: JitiOptions): Jiti {
  const jiti: typeof import('jiti') = require('jiti');
  return jiti.createJiti(join(directory, 'sameview'), options);
}

/**
 * Maps `sameview/refute` and the other entry points to this installation, unless `file` can resolve
 * its own copy of sameview.
 */
function entryPointAliases(file: string): Record<string, string> {
  const folders = createRequire(file).resolve.paths('sameview') ?? [];
  if (folders.some((folder) => existsSync(join(folder, 'sameview')))) return {};
  const { exports } = require('sameview/package.json') as { readonly exports: object };
  const names = Object.keys(exports).map((entry) => `sameview${entry.slice(1)}`);
  return Object.fromEntries(names.map((name) => [name, require.resolve(name)]));
}

/** Resolves and transpiles modules as `importModule` does for `id`, without running them. */
export function moduleReader(id: string, directory: string): ModuleReader {
  // Most algorithms import nothing, and need no transpiler.
  const alone = selfContainedFile(id);
  if (alone !== undefined) return { find: (name) => name, toCommonJs: () => alone };
  const jiti = jitiFor(id, directory);
  return {
    find: (name: string, from: string) =>
      fileURLToPath(jiti.esmResolve(name, { parentURL: pathToFileURL(from).href })),
    toCommonJs(filename: string): string {
      const source = readFileSync(filename, 'utf8');
      if (filename.endsWith('.json')) return jsonModule(source);
      const code = jiti.transform({
        source,
        filename,
        interopDefault: true,
        ts: /\.[cm]?tsx?$/.test(filename),
      });
      // This code is compiled separately from the import, so its stack frames carry a suffix.
      sourceLines.set(filename + INSTANCE_SUFFIX, (line, column) => sourceLine(code, line, column));
      // As in `inStrictMode`, other installed packages keep their own mode.
      const isStrict = [undefined, packageOf(id)].includes(packageOf(filename));
      return (isStrict ? "'use strict';" : '') + code.replace(SOURCE_MAP, '');
    },
  };
}

interface Compiler {
  _compile(code: string, file: string, ...rest: readonly unknown[]): unknown;
}

/** The loads in progress. They may overlap and end in any order, so they share one hook. */
const strictLoads = new Set<{ readonly algorithmPackage: string | undefined }>();
let removeStrictHook: (() => void) | undefined;

/**
 * Compiles CommonJS in strict mode while `load` runs, like ES modules. In sloppy mode a write to a
 * frozen message fails silently, so an algorithm that modifies its inbox would go undetected. Other
 * packages are left alone, since some need sloppy mode.
 */
export async function inStrictMode<T>(file: string, load: () => Promise<T>): Promise<T> {
  const entry = { algorithmPackage: packageOf(file) };
  if (strictLoads.size === 0) removeStrictHook = installStrictHook();
  strictLoads.add(entry);
  try {
    return await load();
  } finally {
    strictLoads.delete(entry);
    if (strictLoads.size === 0) removeStrictHook?.();
  }
}

/** Returns a function that removes the hook again. */
function installStrictHook(): () => void {
  const compiler = Module.prototype as unknown as Compiler;
  const compile = compiler._compile;
  compiler._compile = function (code, from, ...rest) {
    const name = packageOf(from);
    const isUserCode = [...strictLoads].some(
      ({ algorithmPackage }) => name === undefined || name === algorithmPackage,
    );
    const strict = isUserCode ? `'use strict';${code.replace(/^#!/, '//')}` : code;
    return compile.call(this, strict, from, ...rest);
  };
  return () => {
    compiler._compile = compile;
  };
}

/** The installed package that a file belongs to. */
export function packageOf(file: string): string | undefined {
  return /.*\bnode_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/s.exec(file)?.[1];
}
