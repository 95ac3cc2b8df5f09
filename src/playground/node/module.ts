import * as ajv from 'ajv/dist/2020.js';

/** Put in by the build: the package's version and its commit. */
declare const PACKAGE: Readonly<Record<string, object>>;

/** Finds what is loaded by name only when it is needed. */
export function createRequire(_from: string) {
  return <Loaded>(id: string) => (id === 'ajv/dist/2020.js' ? ajv : PACKAGE[id]) as Loaded;
}
