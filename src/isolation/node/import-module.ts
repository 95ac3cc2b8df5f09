import { readFileSync } from 'node:fs';
import Module from 'node:module';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { types } from 'node:util';
import { sourceLines } from '../../refute/algorithm/describe.js';

/** What a module exports, by name. */
export type Exports = Readonly<Record<string, unknown>>;

/** Sources in TypeScript, and the same in JavaScript. */
export type Translations = Map<string, string>;

/**
 * Runs a user's module: a file in JavaScript or TypeScript, or a package.
 * @param directory from which it is looked up
 * @throws whatever the module throws, or what it is missing
 */
export async function importModule(
  path: string,
  directory: string,
  translations: Translations,
): Promise<Exports> {
  const file = isFile(path) ? resolve(directory, path) : undefined;
  return inStrictMode(
    file ?? join('node_modules', path),
    async () => (await importNatively(file)) ?? importByJiti(file ?? path, directory, translations),
  );
}

/** A bare word is a package, unless it ends like a source file. */
export function isFile(path: string): boolean {
  return /^\.\.?[/\\]|\.[cm]?[jt]sx?$/.test(path) || isAbsolute(path);
}

/** Node itself is faster; files that it cannot read, or their imports, are for jiti. */
async function importNatively(file: string | undefined): Promise<Exports | undefined> {
  if (file === undefined || !/\.[cm]?js$/.test(file)) return undefined;
  try {
    return (await import(pathToFileURL(file).href)) as Exports;
  } catch (error) {
    if (isAboutFormat(error)) return undefined;
    throw error;
  }
}

/** Did Node itself refuse the module, before it ran? */
function isAboutFormat(error: unknown): boolean {
  if (!types.isNativeError(error)) return false;
  return error instanceof SyntaxError || 'code' in error || /ES module scope/.test(error.message);
}

async function importByJiti(
  id: string,
  directory: string,
  translations: Translations,
): Promise<Exports> {
  const { createJiti } = await import('jiti');
  const translator = await jitiFor(id, directory);
  const jiti = createJiti(join(directory, 'sameview'), {
    ...translator.options,
    transform(its) {
      const key = JSON.stringify([its.filename, its.async, its.source]);
      const code = translations.get(key) ?? translator.transform(its);
      translations.set(key, code);
      sourceLines.set(its.filename ?? '', (line, column) => sourceLine(code, line, column));
      return { code };
    },
  });
  return jiti.import(id);
}

/** Translation moves imports to the top, and with them the lines below. */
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

/** With the `paths` of the nearest tsconfig.json, unless that cannot be read. */
async function jitiFor(id: string, directory: string) {
  const { createJiti } = await import('jiti');
  const from = join(directory, 'sameview');
  const options = { fsCache: false, moduleCache: false, interopDefault: false, sourceMaps: true };
  try {
    return createJiti(from, { ...options, tsconfigPaths: isAbsolute(id) && dirname(id) });
  } catch {
    return createJiti(from, options);
  }
}

/** Finds and translates modules as `importModule` does for `id`, but runs none. Both can throw. */
export async function moduleReader(id: string, directory: string) {
  const jiti = await jitiFor(id, directory);
  return {
    find: (name: string, from: string) =>
      fileURLToPath(jiti.esmResolve(name, { parentURL: pathToFileURL(from).href })),
    toCommonJs(filename: string): string {
      const source = readFileSync(filename, 'utf8');
      if (filename.endsWith('.json')) return `module.exports = ${source}`;
      const code = jiti.transform({
        source,
        filename,
        interopDefault: true,
        ts: /\.[cm]?tsx?$/.test(filename),
      });
      const isStrict = [undefined, packageOf(id)].includes(packageOf(filename));
      return (isStrict ? "'use strict';" : '') + code.replace(SOURCE_MAP, '');
    },
  };
}

interface Compiler {
  _compile(code: string, file: string, ...rest: readonly unknown[]): unknown;
}

/**
 * While `load` runs, CommonJS is compiled in strict mode, as ES modules are. In sloppy mode a write
 * to a frozen message is lost without a word, and an algorithm that changes what it received would
 * be judged as if it did not. Packages other than that of `file` stay as they are, since some need
 * sloppy mode.
 */
export async function inStrictMode<T>(file: string, load: () => Promise<T>): Promise<T> {
  const compiler = Module.prototype as unknown as Compiler;
  const compile = compiler._compile;
  const own = packageOf(file);
  compiler._compile = function (code, from, ...rest) {
    const name = packageOf(from);
    const isOwn = name === undefined || name === own;
    const strict = isOwn ? `'use strict';${code.replace(/^#!/, '//')}` : code;
    return compile.call(this, strict, from, ...rest);
  };
  try {
    return await load();
  } finally {
    compiler._compile = compile;
  }
}

/** The installed package that a file belongs to. */
function packageOf(file: string): string | undefined {
  return /.*\bnode_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/s.exec(file)?.[1];
}
