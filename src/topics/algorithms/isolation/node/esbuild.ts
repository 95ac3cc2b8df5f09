/* What the resolver and the translator share. */

import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import type { BuildOptions, Message } from 'esbuild';

/** Loaded on first use, because bundled algorithms do not need it. */
export function esbuild(): typeof import('esbuild') {
  return createRequire(import.meta.url)('esbuild');
}

/** Returns the options of every build. */
export function commonOptions() {
  return {
    platform: 'node',
    target: `node${process.versions.node}`,
    charset: 'utf8',
    logLevel: 'silent',
    write: false,
    // The default is the folder in which esbuild was first loaded, which may be gone by now.
    absWorkingDir: process.cwd(),
  } satisfies BuildOptions;
}

export type Config = Pick<BuildOptions, 'tsconfig' | 'tsconfigRaw'>;

/** Makes esbuild use this tsconfig.json or none, instead of the nearest one. */
export function using(tsconfig: string | undefined): Config {
  return tsconfig === undefined ? { tsconfigRaw: {} } : { tsconfig };
}

/** The comment tells this directive from one that the user wrote. */
const STRICT = "'use strict';/* tsc */";

/**
 * Adds the directive that tsc adds to TypeScript, on the first line of code. With only `strict` in
 * tsconfig.json, esbuild would still hoist a function out of its block, as in sloppy mode.
 */
export function asStrict(source: string): string {
  return source.replace(/^(#!.*\r?\n)?/, `$&${STRICT}`);
}

export function described({ text, location }: Message): string {
  if (!location) return text;
  const added = location.lineText.startsWith(STRICT) ? STRICT.length : 0;
  return `${text} at ${resolve(location.file)}:${location.line}:${location.column - added + 1}`;
}
