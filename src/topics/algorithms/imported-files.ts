import { dirname, join } from 'pathe';
import { readableText } from '../../support/input/bytes.js';
import { translate } from './isolation/browser/import-module.js';
import { workerContext } from './isolation/browser/worker-context.js';
import { isPython } from './isolation/load/modules.js';

type Contents = ReadonlyMap<string, Uint8Array>;

/** An algorithm's file and those that it imports, directly or not. All paths are absolute. */
export async function importedFiles(main: string, files: Contents): Promise<Iterable<string>> {
  return isPython(main) ? pythonFiles(main, files) : scriptFiles(main, files);
}

/** Watches the module loader, which finds the imports without running any code. */
async function scriptFiles(main: string, files: Contents): Promise<Iterable<string>> {
  const paths = new Set<string>();
  workerContext.files = Object.assign(new Map(files), {
    get(path: string): Uint8Array | undefined {
      paths.add(path);
      return files.get(path);
    },
  });

  // The command reports a module that cannot be loaded, which still counts as read.
  await Promise.allSettled([translate(main, dirname(main))]);
  workerContext.files = files;
  return paths;
}

/** Follows import statements, because only the interpreter could tell what else a program opens. */
function pythonFiles(main: string, files: Contents): Iterable<string> {
  const paths = new Set([main]);
  // The set grows during this loop.
  for (const path of paths) {
    for (const module of importedModules(readableText(files.get(path) ?? new Uint8Array()))) {
      const [dots = ''] = /^\.*/.exec(module) ?? [];
      const roots = dots ? [join(path, '../'.repeat(dots.length))] : searchPath(main, files);
      const candidates = roots.flatMap((root) => moduleFiles(root, module.slice(dots.length)));
      for (const file of candidates) if (files.has(file)) paths.add(file);
    }
  }
  return paths;
}

/** Like the driver, this searches the main file's folder, and the one that holds its package. */
function searchPath(main: string, files: Contents): readonly string[] {
  let root = dirname(main);
  while (files.has(join(root, '__init__.py'))) root = dirname(root);
  return [dirname(main), root];
}

/** The files that may hold a module such as `a.b`, and the packages around it. */
function moduleFiles(root: string, module: string): readonly string[] {
  const names = module.split('.');
  return names.flatMap((_, index) => {
    const path = join(root, ...names.slice(0, index + 1));
    return [`${path}.py`, join(path, '__init__.py')];
  });
}

const STRING_OR_COMMENT = /("""|''')[\s\S]*?\1|"(?:\\.|[^"\n])*"|'(?:\\.|[^'\n])*'|#.*/g;
const IMPORT = /(?:\bfrom\s+(\S+)\s+)?\bimport\b\s*(\([^)]*|[^;\n]*)/g;

/** The modules that a source may import. In `from a import b`, `a.b` may be a module too. */
function importedModules(source: string): readonly string[] {
  const code = source.replace(STRING_OR_COMMENT, '').replaceAll('\\\n', ' ');
  return [...code.matchAll(IMPORT)].flatMap(([, from, items = '']) => {
    const prefix = from === undefined ? '' : from.replace(/(?<!\.)$/, '.');
    return items.split(',').map((item) => prefix + (/[^\s(]+/.exec(item)?.[0] ?? ''));
  });
}
