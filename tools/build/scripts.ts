import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { build, type Metafile, type Plugin } from 'esbuild';
import { COMMANDS } from '../../src/commands/command-list.js';

/*
 * Builds `generate`, `check` and `refute` once more, each as a single script with cached bytecode, which
 * `bin/sameview.js` runs. On a small input they then spend almost no time loading code. The
 * processes and threads that run an algorithm are built in the same way.
 */

export const SCRIPTED = ['generate', 'check', 'refute'] as const;

type Scripted = (typeof SCRIPTED)[number];

const scriptOf = (command: Scripted): string => `dist/cli/${command}.cjs`;

/** Dependencies that every run needs. The scripts contain them. */
const BUNDLED = ['@commander-js/extra-typings', 'commander', 'chalk'];

/** The processes and threads that run a user's algorithm, and the code that they load on demand. */
export const HELPERS = [
  'isolation/node/host',
  'isolation/node/worker',
  'isolation/node/type-stripper',
  'isolation/external/relay',
] as const;

export function buildScript(command: Scripted, dependencies: readonly string[]): Promise<Metafile> {
  return bundle('src/cli/program.ts', scriptOf(command), dependencies, [
    only(command),
    lazyChildProcess,
  ]);
}

/** Writes a helper's script, and the small file that package.json names in `imports`. */
export async function buildHelper(
  name: string,
  dependencies: readonly string[],
): Promise<Metafile> {
  const script = `dist/${name}.script.cjs`;
  const metafile = await bundle(`src/${name}.ts`, script, dependencies, [passedImport]);
  const own = `require.resolve('./${basename(script)}')`;
  const launcher = `require('../../../bin/run-script.js').runScript(${own})`;
  writeFileSync(`dist/${name}.cjs`, `module.exports = ${launcher}.exports;\n`);
  return metafile;
}

async function bundle(
  source: string,
  script: string,
  dependencies: readonly string[],
  plugins: Plugin[],
): Promise<Metafile> {
  const { outputFiles, metafile } = await build({
    entryPoints: [source],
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
    banner: { js: "(function (require, __filename, module, __import) { 'use strict';" },
    footer: { js: '})' },
    plugins,
    logLevel: 'warning',
    metafile: true,
    write: false,
  });
  mkdirSync(dirname(script), { recursive: true });
  rmSync(`${script}.cache`, { force: true });
  writeFileSync(script, inAscii(outputFiles[0]!.text));
  return metafile;
}

/** Leaves out the other commands and the tools for debugging algorithms, which load on demand. */
function only(command: Scripted): Plugin {
  const others = COMMANDS.filter(({ name }) => name !== command).flatMap(({ name }) => [
    `src/commands/${name}.js`,
    `src/cli/commands/${name}.js`,
  ]);
  const tools = ['src/cli/inspect.js', ...(command === 'refute' ? [] : ['src/cli/watch.js'])];
  const unused = new Set([...others, ...tools].map((it) => resolve(it)));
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

/** Uses the `import()` that `bin/run-script.js` passes to a script. */
const passedImport: Plugin = {
  name: 'passed import',
  setup: ({ onLoad }) =>
    onLoad({ filter: /native-import\.ts$/ }, () => ({
      contents: 'export const nativeImport = __import;',
    })),
};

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
  run('refute', 'early-floodset', '-n', '3', '-f', '1');
  // A helper is killed when its work is done, so all its functions are compiled in advance.
  const scripts = HELPERS.map((name) => `dist/${name}.script.cjs`);
  evaluate(`for (const file of ${JSON.stringify(scripts)}) {
    v8.setFlagsFromString('--no-lazy');
    const script = new vm.Script(fs.readFileSync(file, 'latin1'), { filename: file });
    v8.setFlagsFromString('--lazy');
    save(script, file);
  }`);
}

function run(command: Scripted, ...words: readonly string[]): void {
  evaluate(`
    process.argv = [process.execPath, 'sameview', ...${JSON.stringify([command, ...words])}];
    const { script } = require(${JSON.stringify(resolve('bin/sameview.js'))});
    process.on('exit', () => save(script, '${scriptOf(command)}'));`);
}

/** Runs code in a new process, with a function `save` that writes the cache of a script. */
function evaluate(code: string): void {
  const save = `function save(script, file) {
    const [bytecode, checksum] = [script.createCachedData(), Buffer.alloc(4)];
    checksum.writeUInt32LE(zlib.crc32(bytecode, zlib.crc32(fs.readFileSync(file))));
    fs.writeFileSync(file + '.cache', Buffer.concat([bytecode, checksum]));
  }`;
  execFileSync(process.execPath, ['-e', `${save}\n${code}`], { stdio: 'pipe' });
}
