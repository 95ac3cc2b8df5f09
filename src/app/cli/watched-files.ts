import { readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { platform } from '#platform';
import { usageError } from '../../commands/framework/command-error.js';
import type { WatchedFiles } from '../../commands/framework/host/context.js';
import { moduleGraph } from '../../topics/algorithms/isolation/load/module-graph.js';
import { commandOf, isExternal, isFile } from '../../topics/algorithms/isolation/load/modules.js';
import { sourceOf } from '../../topics/algorithms/isolation/load/reference.js';

/* Finds the files that an algorithm depends on, without running it. */

/** The files that `refute --watch` watches. @throws CommandError if the algorithm has none */
export function algorithmFiles(reference: string): WatchedFiles {
  const command = commandOf(reference);
  if (command !== undefined) {
    const files = commandFiles(command, process.cwd());
    if (files.length > 0) return { title: files.join(', '), find: () => files };
    throw usageError(
      '--watch found no file in the --exec command',
      'name the source file in the first command, as in --exec "cc mine.c -o mine && ./mine"',
    );
  }
  const source = sourceOf(reference, process.cwd());
  const isPython = isExternal(reference);
  if (!isPython && !isFile(source))
    throw usageError('--watch needs a file', 'give the path of your algorithm, such as ./mine.ts');
  const filesOf = isPython ? pythonFiles : scriptFiles;
  return { title: `${source} and its imports`, find: () => filesOf(resolve(source)) };
}

/** A module and its imports, including the candidates for a missing one, which may appear later. */
function scriptFiles(file: string): readonly string[] {
  const { modules, missing } = moduleGraph(
    platform,
    file,
    dirname(file),
    (it) => !it.includes('node_modules'),
  );
  const missingCandidates = missing.flatMap(({ name, from }) =>
    ['', '.ts', '.js'].map((suffix) => resolve(from, '..', name.replace(/\.js$/, '') + suffix)),
  );
  return [file, ...modules.map((it) => it.file), ...missingCandidates];
}

/** Also matches in comments and strings, which is harmless, and in files with syntax errors. */
const IMPORT = /(?:\bfrom[ \t]+(\S+)[ \t]+)?\bimport\b[ \t]*(\([^)]*\)|[^;\n]*)/g;

/** A Python file and every local path that its imports can refer to, whether or not it exists. */
export function pythonFiles(file: string): readonly string[] {
  let root = dirname(file);
  while (exists(join(root, '__init__.py')) && root !== dirname(root)) root = dirname(root);
  const files = new Set([file]);
  // The set grows during this loop.
  for (const importer of files)
    for (const module of importsIn(importer)) {
      const dots = module.search(/[^.]|$/);
      const folders = dots > 0 ? [join(importer, '../'.repeat(dots))] : [dirname(file), root];
      for (let path of folders)
        for (const name of module.slice(dots).split('.')) {
          path = join(path, name);
          files.add(`${path}.py`).add(join(path, '__init__.py'));
        }
    }
  return [...files];
}

/** Dotted names. `from a import b` gives `a.b`, because `b` may be a module. */
function importsIn(file: string): readonly string[] {
  return [...codeOf(file).matchAll(IMPORT)].flatMap(([, from, names]) =>
    names!.split(',').flatMap((item) => {
      const [name] = /[\p{ID_Continue}.*]+/u.exec(item) ?? [];
      if (name === undefined) return [];
      return from === undefined ? name : `${from.replace(/[^.]$/, '$&.')}${name}`;
    }),
  );
}

/** Without comments and line continuations. Dropping NUL makes ASCII names in UTF-16 readable. */
function codeOf(file: string): string {
  try {
    return readFileSync(file, 'utf8')
      .replaceAll('\0', '')
      .replace(/#.*|\\\r?\n/g, ' ');
  } catch {
    return '';
  }
}

/** An operator, or a word including its quotes. */
const TOKEN = /[&|;>]|(?:'[^']*'|"[^"]*"|[^\s'"&|;>])+/g;

/**
 * The existing files that a command line reads, as it names them. Watching a file that it writes
 * would rerun it forever, so this skips outputs and every command after the first.
 */
export function commandFiles(command: string, directory: string): readonly string[] {
  const tokens: readonly string[] = command.match(TOKEN) ?? [];
  const end = tokens.findIndex((it) => /^[&|;]$/.test(it));
  return tokens
    .slice(0, end < 0 ? undefined : end)
    .filter((_, i) => !['-o', '>'].includes(tokens[i - 1] ?? ''))
    .map((word) => word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'))
    .flatMap((word) => [word, `${word}.exe`, `${word}.class`])
    .filter((path) => exists(resolve(directory, path)));
}

function exists(file: string): boolean {
  try {
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
