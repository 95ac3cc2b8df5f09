import { writeFileSync } from 'node:fs';
import type { Plugin } from 'esbuild';

/*
 * A bundler either misses what `createRequire` loads, or tries to bundle every file that it names,
 * such as the Python driver. So the library shows a bundler only what the six functions need: the
 * version as a constant, and Ajv through a CommonJS file, which still loads it on demand.
 */

export function writeAjvLoader(): void {
  writeFileSync('dist/load-ajv.cjs', "exports.loadAjv = () => require('ajv/dist/2020.js');\n");
}

const HIDDEN = `import Module from 'node:module';
  export default Module;
  export const createRequire = (path) => Reflect.get(Module, 'createRequire')(path);`;

/** Replaces `node:module` in the library, depending on the file that imports it. */
export function libraryRequire(version: string): Plugin {
  const modules: Readonly<Record<string, string>> = {
    'validate.ts': `import { loadAjv } from '#load-ajv';
      export const createRequire = () => loadAjv;`,
    'version.ts': `export const createRequire = () => () => (${JSON.stringify({ version })});`,
  };
  return {
    name: 'createRequire for bundlers',
    setup: ({ onLoad, onResolve }) => {
      onResolve({ filter: /./, namespace: 'require' }, ({ path }) => ({ path, external: true }));
      onResolve({ filter: /^node:module$/ }, ({ importer }) => ({
        path: Object.keys(modules).find((file) => importer.endsWith(file)) ?? 'hidden',
        namespace: 'require',
      }));
      onLoad({ filter: /./, namespace: 'require' }, ({ path }) => ({
        contents: modules[path] ?? HIDDEN,
      }));
    },
  };
}
