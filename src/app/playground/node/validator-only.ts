import * as ajv from 'ajv/dist/2020.js';

/** Injected by the build: the package's version. */
declare const PACKAGE: object;

/** The library's stand-in for `node:module`, which needs no JavaScript parser. */
export function createRequire(_from: string): (id: string) => object {
  return (id) => (id === 'ajv/dist/2020.js' ? ajv : PACKAGE);
}
