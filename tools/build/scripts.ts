import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { build, type Metafile, type Plugin } from 'esbuild';
import { COMMANDS } from '../../src/commands/command-list.js';

/*
 * Builds `generate` and `check` once more, each as a single script with cached bytecode, which
 * `bin/sameview.js` runs. On a small chain they then spend almost no time loading code.
 */

export const SCRIPTED = ['generate', 'check'] as const;

type Scripted = (typeof SCRIPTED)[number];

const scriptOf = (command: Scripted): string => `dist/cli/${command}.cjs`;

/** Dependencies that every run needs. The scripts contain them. */
const BUNDLED = ['@commander-js/extra-typings', 'commander', 'chalk'];

export async function buildScript(
  command: Scripted,
  dependencies: readonly string[],
): Promise<Metafile> {
  const { outputFiles, metafile } = await build({
    entryPoints: ['src/cli/program.ts'],
    bundle: true,
    format: 'cjs',
    platform: 'node',
    target: 'node20',
    minifyWhitespace: true,
    lineLimit: 200,
    external: dependencies.filter((it) => !BUNDLED.includes(it)),
    // A script with cached bytecode cannot use import().
    supported: { 'dynamic-import': false },
    define: { 'import.meta.url': '__filename' },
    banner: { js: "(function (require, __filename) { 'use strict';" },
    footer: { js: '})' },
    plugins: [only(command), lazyChildProcess],
    logLevel: 'warning',
    metafile: true,
    write: false,
  });
  mkdirSync('dist/cli', { recursive: true });
  rmSync(`${scriptOf(command)}.cache`, { force: true });
  writeFileSync(scriptOf(command), inAscii(outputFiles[0]!.text));
  return metafile;
}

/** Leaves out the other commands and the tools for debugging algorithms, which load on demand. */
function only(command: Scripted): Plugin {
  const others = COMMANDS.filter(({ name }) => name !== command).flatMap(({ name }) => [
    `src/commands/${name}.js`,
    `src/cli/commands/${name}.js`,
  ]);
  const unused = new Set(
    [...others, 'src/cli/watch.js', 'src/cli/inspect.js'].map((it) => resolve(it)),
  );
  return {
    name: 'one command',
    setup: ({ onResolve }) =>
      onResolve({ filter: /^\.\/(commands\/)?[\w-]+\.js$/ }, ({ kind, path, resolveDir }) =>
        kind === 'dynamic-import' && unused.has(resolve(resolveDir, path))
          ? { external: true }
          : undefined,
      ),
  };
}

/** Commander imports this slow module for external subcommands, which sameview does not have. */
const lazyChildProcess: Plugin = {
  name: 'lazy child_process',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^node:child_process$/ }, ({ path, kind, namespace }) =>
      kind === 'require-call' && namespace === 'file' ? { path, namespace: 'lazy' } : undefined,
    );
    onLoad({ filter: /./, namespace: 'lazy' }, ({ path }) => ({
      contents: `module.exports = new Proxy({}, { get: (_, key) => require('${path}')[key] });`,
    }));
  },
};

/** ASCII is the fastest to decode. esbuild escapes everything except regular expressions. */
function inAscii(code: string): string {
  return code.replace(
    /[^\0-\x7f]/g,
    (it) => `\\u${it.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Runs typical command lines and saves the bytecode of every function that they call. */
export function cacheBytecode(): void {
  const chain = 'dist/sample.chain';
  run('generate', '-n', '4', '-f', '2', '-o', chain);
  run('check', chain);
  rmSync(chain);
}

function run(command: Scripted, ...words: readonly string[]): void {
  const script = scriptOf(command);
  const code = `
    process.argv = [process.execPath, 'sameview', ...${JSON.stringify([command, ...words])}];
    const { script } = require(${JSON.stringify(resolve('bin/sameview.js'))});
    process.on('exit', () => {
      const [bytecode, checksum] = [script.createCachedData(), Buffer.alloc(4)];
      checksum.writeUInt32LE(zlib.crc32(bytecode, zlib.crc32(fs.readFileSync('${script}'))));
      fs.writeFileSync('${script}.cache', Buffer.concat([bytecode, checksum]));
    });`;
  execFileSync(process.execPath, ['-e', code], { stdio: 'pipe' });
}
