import { relative, resolve } from 'node:path';
import type { Plugin } from 'esbuild';

/**
 * Puts these sources, and all that they import, into one file. esbuild makes a file for each set of
 * entries that share some code, and every `import()` is an entry: `check` alone would load over 80
 * files. So each entry is wrapped in a module that imports the common sources first.
 */
export function commonChunk(sources: readonly string[]): Plugin {
  const namespace = 'entry';
  const imports = sources.map((it) => `import './${it}';`).join('');
  return {
    name: 'common-chunk',
    setup(build) {
      build.onResolve({ filter: /^\.|^src\// }, ({ kind, path, resolveDir }) => {
        if (kind !== 'dynamic-import' && kind !== 'entry-point') return undefined;
        return { namespace, path: relative('.', resolve(resolveDir, path)).replaceAll('\\', '/') };
      });
      build.onLoad({ filter: /./, namespace }, ({ path }) => ({
        contents: `${imports} export * from './${path}';`,
        resolveDir: '.',
      }));
    },
  };
}
