import { parse } from 'acorn';
import * as ajv from 'ajv/dist/2020.js';

/** Injected by the build: the package's version and commit. */
declare const PACKAGE: Readonly<Record<string, object>>;

/** The browser's stand-in for `node:module`. It resolves what sameview loads lazily by name. */
export function createRequire(_from: string) {
  const packages: Readonly<Record<string, object>> = { acorn: { parse }, 'ajv/dist/2020.js': ajv };
  return <Loaded>(id: string) => (packages[id] ?? PACKAGE[id]) as Loaded;
}
