import { statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { compileFunction } from 'node:vm';
import { INSTANCE_SUFFIX } from '../../algorithm/describe.js';
import { type ModuleFactory, runModules } from '../load/link.js';
import { moduleGraph, type TranslatedModule } from '../load/module-graph.js';
import { type Exports, isSameview } from '../load/modules.js';
import { moduleReader, packageOf } from './import-module.js';

const PARAMETERS = ['module', 'exports', 'require', '__filename', '__dirname'];

/** Packages get instances too if all their files together are this small, in bytes. */
const MAX_PACKAGE_BYTES = 32_000;

/**
 * Compiles a module and its imports once, and returns a function that runs them afresh. Each call
 * creates an instance with its own module-level variables, so that simulated processes do not share
 * them. Large packages other than the module's own are loaded only once.
 */
export function instantiator(path: string, directory: string): () => Exports {
  const modules = transpileModules(path, directory);
  const factories = modules.map(compileModule);
  const packages = new Map<string, unknown>();
  const external = (name: string, from: string): unknown => {
    const key = `${name}\0${from}`;
    if (!packages.has(key))
      packages.set(key, createRequire(isSameview(name) ? import.meta.url : from)(name));
    return packages.get(key);
  };
  return () => silently(() => runModules(modules, factories, external));
}

function transpileModules(path: string, directory: string): readonly TranslatedModule[] {
  let root: string | undefined;
  let bytes = 0;
  const isOwn = (file: string): boolean => {
    root ??= file;
    return [undefined, packageOf(root)].includes(packageOf(file));
  };
  const isSmall = (file: string): boolean => {
    if (!isOwn(file)) bytes += file.endsWith('.node') ? MAX_PACKAGE_BYTES : statSync(file).size;
    return bytes < MAX_PACKAGE_BYTES;
  };
  const whole = moduleGraph({ moduleReader }, path, directory, isSmall);
  const { modules } =
    bytes < MAX_PACKAGE_BYTES ? whole : moduleGraph({ moduleReader }, path, directory, isOwn);
  return modules;
}

function compileModule({ file, code }: TranslatedModule): ModuleFactory {
  const run = compileFunction(code, PARAMETERS, { filename: file + INSTANCE_SUFFIX });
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
