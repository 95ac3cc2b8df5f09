/* Import this file lazily: get-tsconfig keeps the functions that `node:fs` has when it loads. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import {
  createFilesMatcher,
  createPathsMatcher,
  findTsconfig,
  parseTsconfig,
  type TsConfigResult,
} from 'get-tsconfig';

/**
 * The settings that tsc compiles a file with: those of the nearest tsconfig.json, or of the project
 * among its `references` that includes the file. Undefined if there are none.
 * @throws if a tsconfig.json extends or refers to a file that cannot be found
 */
export function tsconfigOf(file: string): TsConfigResult | undefined {
  const path = findTsconfig(dirname(file));
  if (path === undefined) return undefined;

  const nearest = readProject(path);
  const project = referredProjects(nearest).find((it) => createFilesMatcher(it)(file)) ?? nearest;
  return isBlank(project.path) ? undefined : project;
}

/** Like `tsconfigOf`, but undefined if the settings are broken, which the loader will report. */
export function readableTsconfigOf(file: string): TsConfigResult | undefined {
  try {
    return tsconfigOf(file);
  } catch {
    return undefined;
  }
}

/** The paths that a file's settings give for a name that it imports. */
export function aliasTargets(name: string, from: string): readonly string[] {
  const tsconfig = readableTsconfigOf(from);
  return (tsconfig && createPathsMatcher(tsconfig)?.(name)) ?? [];
}

function readProject(path: string): TsConfigResult {
  try {
    return { path, config: parseTsconfig(path) };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const missing = /^File '(.*)' not found/.exec(error.message)?.[1];
    if (missing === undefined) throw new Error(`cannot read ${path}: ${error.message}`);
    const place = placeOf('extends', path);
    throw new Error(`${place} extends '${missing}', which cannot be found, so install or add it`);
  }
}

/** The projects that a project refers to, directly or through others. */
function referredProjects(root: TsConfigResult): readonly TsConfigResult[] {
  const projects = new Map([[resolve(root.path), root]]);
  // The map grows during this loop.
  for (const { path, config } of projects.values()) {
    for (const reference of config.references ?? []) {
      const target = resolve(dirname(path), reference.path);
      const file = target.endsWith('.json') ? target : join(target, 'tsconfig.json');
      if (!existsSync(file)) {
        const place = placeOf(reference.path, path);
        throw new Error(`${place} has '${reference.path}' in "references", which cannot be found`);
      }
      if (!projects.has(file)) projects.set(file, readProject(file));
    }
  }
  return [...projects.values()].slice(1);
}

/** The path of a JSON file, with the line on which a key or string first occurs. */
function placeOf(text: string, path: string): string {
  const lines = readFileSync(path, 'utf8').split('\n');
  const index = lines.findIndex((line) => line.includes(JSON.stringify(text)));
  return index < 0 ? path : `${path}:${index + 1}`;
}

/** tsc accepts a file that has at most comments, but esbuild does not. */
function isBlank(path: string): boolean {
  const text = readFileSync(path, 'utf8');
  return text.replace(/\/\/.*|\/\*.*?\*\//g, '').trim() === '';
}
