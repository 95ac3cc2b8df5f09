import { join, resolve } from 'node:path';
import type { Platform } from '../platform.js';
import { isFile, isSameview } from './modules.js';

/** A module transpiled to CommonJS. `imports` maps each import specifier to a module index. */
export interface TranslatedModule {
  readonly file: string;
  readonly code: string;
  readonly imports: Readonly<Record<string, number>>;
}

/** A module followed by all its static imports, except sameview itself. */
export interface ModuleGraph {
  readonly modules: readonly TranslatedModule[];
  /** Imports that do not resolve to a file: Node built-ins, or mistakes. */
  readonly missing: readonly MissingImport[];
}

interface MissingImport {
  readonly name: string;
  readonly from: string;
  /** What the reader threw. */
  readonly error: unknown;
}

/** Comments and strings are matched, too, so that a `require` inside them is skipped. */
const REQUIRE = /\brequire\((["'])(.+?)\1\)|^\s*\/\*[\s\S]*?\*\/|\/\/.*|"[^"\n]*"|'[^'\n]*'/gm;

/** Reads a module and those of its imports that are `wanted`, without running them. */
export function moduleGraph(
  { moduleReader }: Pick<Platform, 'moduleReader'>,
  path: string,
  directory: string,
  wanted: (file: string) => boolean = () => true,
): ModuleGraph {
  const id = isFile(path) ? resolve(directory, path) : path;
  const reader = moduleReader(id, directory);
  const modules: (TranslatedModule & { imports: Record<string, number> })[] = [];
  const indices = new Map<string, number>();
  const missing: MissingImport[] = [];
  const indexOf = (name: string, from: string): number | undefined => {
    try {
      const file = reader.find(name, from);
      if (!indices.has(file) && wanted(file))
        indices.set(file, modules.push({ file, code: reader.toCommonJs(file), imports: {} }) - 1);
      return indices.get(file);
    } catch (error) {
      missing.push({ name, from, error });
      return undefined;
    }
  };
  indexOf(id, join(directory, 'sameview'));
  // The list grows during this loop.
  for (const { file, code, imports } of modules)
    for (const [, , name] of code.matchAll(REQUIRE)) {
      const index = name === undefined || isSameview(name) ? undefined : indexOf(name, file);
      if (index !== undefined) imports[name!] = index;
    }
  return { modules, missing };
}

/** The code of a module that exports the data in a JSON file. */
export function jsonModule(source: string): string {
  return `module.exports = JSON.parse(${JSON.stringify(source.replace(/^\uFEFF/, ''))});`;
}
