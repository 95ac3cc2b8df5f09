import { relative, resolve } from 'node:path';
import type { Plugin } from 'esbuild';

/**
 * Puts these sources, and all that they import, into one file. esbuild makes a file for each set of
 * entries that share some code, and every `import()` is an entry: `check` alone would load over 80
 * files. So each entry is wrapped in a module that imports the common sources first.
 * @param commands each of these, such as `draw.ts`, is likewise imported first by the entries in
 * its folder, `draw/`. It is loaded before them anyway, and they would otherwise split its code.
 */
export function commonChunk(sources: readonly string[], commands: readonly string[]): Plugin {
  const namespace = 'entry';
  const importsOf = (entry: string): string => {
    const owners = commands.filter((command) => entry.startsWith(command.replace(/\.ts$/, '/')));
    return [...sources, ...owners].map((source) => `import './${source}';`).join('');
  };
  return {
    name: 'common-chunk',
    setup(build) {
      build.onResolve({ filter: /^\.|^src\// }, ({ kind, path, resolveDir }) => {
        if (kind !== 'dynamic-import' && kind !== 'entry-point') return undefined;
        const entry = relative('.', resolve(resolveDir, path)).replaceAll('\\', '/');
        // A package's own `import()` needs none of our sources.
        return entry.includes('node_modules/') ? undefined : { namespace, path: entry };
      });
      build.onLoad({ filter: /./, namespace }, ({ path }) => ({
        contents: `${importsOf(path)} export * from './${path}';`,
        resolveDir: '.',
      }));
    },
  };
}
