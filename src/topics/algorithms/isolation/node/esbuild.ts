/* What the resolver and the translator share. */

import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import type { BuildOptions, Message } from 'esbuild';

/** Loaded on first use, because bundled algorithms do not need it. */
export function esbuild(): typeof import('esbuild') {
  return createRequire(import.meta.url)('esbuild');
}

export const OPTIONS = {
  platform: 'node',
  target: `node${process.versions.node}`,
  charset: 'utf8',
  logLevel: 'silent',
  write: false,
} satisfies BuildOptions;

export type Config = Pick<BuildOptions, 'tsconfig' | 'tsconfigRaw'>;

/** Makes esbuild use this tsconfig.json or none, instead of the nearest one. */
export function using(tsconfig: string | undefined): Config {
  return tsconfig === undefined ? { tsconfigRaw: {} } : { tsconfig };
}

export function described({ text, location }: Message): string {
  if (!location) return text;
  return `${text} at ${resolve(location.file)}:${location.line}:${location.column + 1}`;
}
