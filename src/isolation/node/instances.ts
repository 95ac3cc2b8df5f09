import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { compileFunction } from 'node:vm';
import { type ModuleFactory, runModules } from '../load/link.js';
import { moduleGraph, type TranslatedModule } from '../load/module-graph.js';
import { type Exports, isSameview } from '../load/modules.js';
import { moduleReader, packageOf } from './import-module.js';

const PARAMETERS = ['module', 'exports', 'require', '__filename', '__dirname'];

/**
 * Compiles a module and its local imports once, and returns a function that runs them afresh.
 * Installed packages other than the module's own are loaded only once.
 */
export function instantiator(path: string, directory: string): () => Exports {
  let root: string | undefined;
  const { modules } = moduleGraph({ moduleReader }, path, directory, (file) => {
    root ??= file;
    return [undefined, packageOf(root)].includes(packageOf(file));
  });
  const factories = modules.map(compiled);
  const packages = new Map<string, unknown>();
  const external = (name: string, from: string): unknown => {
    const key = `${name}\0${from}`;
    if (!packages.has(key))
      packages.set(key, createRequire(isSameview(name) ? import.meta.url : from)(name));
    return packages.get(key);
  };
  return () => silently(() => runModules(modules, factories, external));
}

function compiled({ file, code }: TranslatedModule): ModuleFactory {
  const run = compileFunction(code, PARAMETERS, { filename: file });
  return (module, exports, require) =>
    void run.call(exports, module, exports, require, file, dirname(file));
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
