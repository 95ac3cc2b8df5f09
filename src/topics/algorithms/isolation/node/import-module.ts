import { statSync } from 'node:fs';
import Module, { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { once } from '../../../../support/collections/lazy.js';
import { sourceLines } from '../../algorithm/describe.js';
import { type ModuleFactory, runModules } from '../load/link.js';
import { type ModuleGraph, moduleGraph, type TranslatedModule } from '../load/module-graph.js';
import { isSameview, META } from '../load/modules.js';
import type { ImportedModule, ImportOptions } from '../platform.js';
import { EsbuildReader } from './module-reader.js';
import { onSourceLines } from './source-layout.js';

/** Packages get instances too if all their files together are this small, in bytes. */
const MAX_PACKAGE_BYTES = 32_000;

/**
 * Translates and compiles a user's file or package once. The search and every further instance run
 * these same functions. Large packages other than the module's own are left to Node.
 */
export async function importModule(
  path: string,
  directory: string,
  { translations, isForDebugger }: ImportOptions,
): Promise<ImportedModule> {
  const key = JSON.stringify([path, directory]);
  const translation =
    translations.get(key) ?? JSON.stringify(await translate(path, directory, MAX_PACKAGE_BYTES));
  translations.set(key, translation);
  const { modules, missing }: ModuleGraph = JSON.parse(translation);

  const factories = modules.map(({ file, code, map = '' }) =>
    compileModule({ file, ...(isForDebugger ? onSourceLines({ code, map }) : { code, map }) }),
  );
  const unread = (name: string, from: string) =>
    missing.find((it) => it.name === name && it.from === from);
  const external = (name: string, from: string): unknown => {
    const { file = name, error, code } = unread(name, from) ?? {};
    if (error) throw Object.assign(new Error(error), { code });
    return createRequire(isSameview(name) ? import.meta.url : from)(file);
  };
  const locate = (name: string, from: string): string | undefined =>
    isSameview(name) || unread(name, from) ? undefined : createRequire(from).resolve(name);
  const run = () => runModules(modules, factories, external, locate);
  return { exports: run(), modules, instantiate: () => silently(run) };
}

/** Reads a module and its imports. If the other packages exceed `maxBytes`, it leaves them out. */
export async function translate(
  path: string,
  directory: string,
  maxBytes = Number.POSITIVE_INFINITY,
): Promise<ModuleGraph> {
  let root: string | undefined;
  let bytes = 0;
  const isOwn = (file: string): boolean => {
    root ??= file;
    if (Module.isBuiltin(file)) return false;
    return !file.endsWith('.node') && [undefined, packageOf(root)].includes(packageOf(file));
  };
  const isSmall = (file: string): boolean => {
    if (Module.isBuiltin(file)) return false;
    if (!isOwn(file)) bytes += statSync(file).size;
    return bytes < maxBytes && !file.endsWith('.node');
  };

  const reader = new EsbuildReader(isOwn);
  try {
    const whole = await moduleGraph(reader, path, directory, isSmall);
    const graph = bytes < maxBytes ? whole : await moduleGraph(reader, path, directory, isOwn);
    await reader.checkImportedNames(graph.modules);
    return graph;
  } finally {
    await reader.close();
  }
}

function compileModule({
  file,
  code,
  map,
}: Required<Omit<TranslatedModule, 'imports'>>): ModuleFactory {
  const sourceMap = once(() => new Module.SourceMap(JSON.parse(map)));
  sourceLines.set(file, (line, column) => {
    const entry = sourceMap().findEntry(line - 1, column - 1);
    return 'originalLine' in entry ? entry.originalLine + 1 : line;
  });

  const mapUrl = `data:application/json;base64,${Buffer.from(map).toString('base64')}`;
  const run = compileFunction(
    `${code}\n//# sourceMappingURL=${mapUrl}`,
    ['module', 'exports', 'require', META],
    { filename: file },
  );
  const meta = { url: pathToFileURL(file).href, filename: file, dirname: dirname(file) };
  const { resolve } = createRequire(file);
  return (module, exports, require) =>
    void run.call(exports, module, exports, Object.assign(require, { resolve }), meta);
}

/** Suppresses output, because anything the module prints while loading has already been shown. */
function silently<T>(work: () => T): T {
  const { stdout, stderr } = process;
  const [out, error] = [stdout.write, stderr.write];
  stdout.write = stderr.write = () => true;
  try {
    return work();
  } finally {
    [stdout.write, stderr.write] = [out, error];
  }
}

/** The installed package that a file belongs to. */
function packageOf(file: string): string | undefined {
  return /.*\bnode_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/s.exec(file)?.[1];
}
