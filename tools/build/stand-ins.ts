import { resolve } from 'node:path';
import type { Plugin } from 'esbuild';

/**
 * Stand-ins for Node's built-in modules, in src/app/playground/node. `nothing.ts` stands for a
 * module whose users never run in a page, or check for it first. The scenarios test that in a
 * browser.
 */
export const STAND_INS: Readonly<Record<string, string>> = {
  'node:crypto': 'crypto.ts',
  'node:events': 'commander.ts',
  'node:fs': '../../../topics/algorithms/isolation/browser/worker-context.ts',
  'node:module': 'module.ts',
  'node:path': 'path.ts',
  'node:path/posix': 'path.ts',
  'node:process': 'commander.ts',
  'node:url': 'nothing.ts',
  'node:util': '../../../topics/algorithms/isolation/browser/node-util.ts',
  'node:vm': 'nothing.ts',
};

/** Any other built-in module fails the build, unless a package such as commander imports it. */
export const standIns = (files = STAND_INS): Plugin => ({
  name: 'stand-ins for Node',
  setup: ({ onLoad, onResolve }) => {
    onResolve({ filter: /^node:/ }, ({ path, importer }) => {
      const file = files[path] ?? (importer.includes('node_modules') && 'nothing.ts');
      if (!file) return { errors: [{ text: `${path} is not available in a browser` }] };
      // The path stays relative, because esbuild hashes it into the names of the output files.
      return { path: file, namespace: 'node' };
    });
    onLoad({ filter: /./, namespace: 'node' }, ({ path }) => ({
      contents: `module.exports = require('./${path}')`,
      resolveDir: resolve('src/app/playground/node'),
    }));
  },
});
