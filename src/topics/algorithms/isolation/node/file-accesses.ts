import fs from 'node:fs';
import Module from 'node:module';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { BroadcastChannel } from 'node:worker_threads';
import type { FileAccess } from '../../algorithm/limits.js';
import { EXTENSIONS, IMPORT_LOOKUPS, type ImportLookup, isPath } from './module-resolver.js';
import { FILE_CHANNEL } from './worker-messages.js';

type TsconfigLookups = typeof import('./tsconfig.js');
type Report = (kind: FileAccess['kind'], path: unknown) => void;

/** The functions of `node:fs` that take a path first. Each may also have a `Sync` variant. */
const FS_FUNCTIONS: Readonly<Record<FileAccess['kind'], readonly string[]>> = {
  read: ['readFile', 'createReadStream', 'stat', 'lstat', 'exists', 'access'],
  list: ['readdir', 'opendir'],
  write: ['writeFile', 'appendFile', 'createWriteStream', 'mkdir'],
};

/**
 * Tells the watchdog about every path that this thread uses from now on, whether or not it exists.
 * That covers the user's modules, `require` in packages, and the algorithm's own calls.
 * @returns a function that reports an access by another process, such as Python
 */
export async function reportFileAccesses(): Promise<(access: FileAccess) => void> {
  const channel = new BroadcastChannel(FILE_CHANNEL);
  channel.unref();
  const reported = new Set<string>();
  const report: Report = (kind, target) => {
    const path = pathOf(target);
    if (path === undefined || reported.has(kind + path)) return;
    reported.add(kind + path);
    channel.postMessage({ kind, path } satisfies FileAccess);
  };

  observeFs(report);
  // get-tsconfig keeps the functions that `node:fs` has when it is loaded.
  const tsconfig = await import('./tsconfig.js');
  observeRequire(report, tsconfig);
  observeLookups(report, tsconfig);
  return ({ kind, path }) => report(kind, path);
}

/** Returns undefined for a file descriptor, and for anything else that names no file. */
function pathOf(target: unknown): string | undefined {
  if (target instanceof URL) {
    return target.protocol === 'file:' && target.host === '' ? fileURLToPath(target) : undefined;
  }
  const isName = typeof target === 'string' || Buffer.isBuffer(target);
  return isName ? resolve(String(target)) : undefined;
}

function observeFs(report: Report): void {
  const observe = (name: string, onCall: (args: readonly unknown[]) => void): void => {
    beforeCalls(fs, name, onCall);
    beforeCalls(fs, `${name}Sync`, onCall);
    beforeCalls(fs.promises, name, onCall);
  };

  for (const kind of ['read', 'list', 'write'] as const) {
    for (const name of FS_FUNCTIONS[kind]) {
      observe(name, ([path]) => report(kind, path));
    }
  }
  observe('open', ([path, flags]) => report(opensForWriting(flags) ? 'write' : 'read', path));
  observe('rename', ([, destination]) => report('write', destination));
  Module.syncBuiltinESMExports();
}

function opensForWriting(flags: unknown): boolean {
  const { O_WRONLY, O_RDWR } = fs.constants;
  if (typeof flags === 'number') return (flags & (O_WRONLY | O_RDWR)) !== 0;
  return typeof flags === 'string' && /[wa+]/.test(flags);
}

/** What `require` appends to a name. */
const SUFFIXES = ['', '.js', '.json', '/package.json', '/index.js', '/index.json'];

/** `require` reads modules through `node:fs`, but looks for them with an internal function. */
function observeRequire(report: Report, tsconfig: TsconfigLookups): void {
  beforeCalls(Module, '_findPath', (args) => {
    const [name, folders] = args as [string, readonly string[] | null];
    for (const folder of isAbsolute(name) ? [''] : (folders ?? [])) {
      for (const suffix of SUFFIXES) {
        report('read', resolve(folder, name) + suffix);
      }
    }
  });
  beforeCalls(Module.prototype, 'load', ([file]) => reportSettings(report, tsconfig, String(file)));
}

/** Reports where esbuild looks for an import: the path, its aliases, and the settings above it. */
function observeLookups(report: Report, tsconfig: TsconfigLookups): void {
  IMPORT_LOOKUPS.subscribe((message) => {
    const { name, from } = message as ImportLookup;
    const folder = dirname(from);
    const paths = isPath(name)
      ? [resolve(folder, name)]
      : [join(folder, 'node_modules', name), ...tsconfig.aliasTargets(name, from)];
    for (const path of paths) {
      const stem = path.replace(/\.[cm]?js$/, '');
      for (const extension of ['', ...EXTENSIONS]) {
        report('read', stem + extension);
        report('read', join(stem, `index${extension}`));
      }
      reportSettings(report, tsconfig, path);
    }
  });
}

function reportSettings(report: Report, tsconfig: TsconfigLookups, file: string): void {
  // Reading a tsconfig.json and the files that it extends reports them.
  tsconfig.readableTsconfigOf(file);
  for (let folder = dirname(file); folder !== dirname(folder); folder = dirname(folder)) {
    report('read', join(folder, 'package.json'));
  }
}

/** Calls `onCall` before each call of a method, if the object has that method. */
function beforeCalls(
  owner: object,
  name: string,
  onCall: (args: readonly unknown[]) => void,
): void {
  const method: unknown = Reflect.get(owner, name);
  if (typeof method !== 'function') return;

  const observed = new Proxy(method, {
    apply(target, self, args) {
      onCall(args);
      return Reflect.apply(target, self, args);
    },
  });
  Reflect.set(owner, name, observed);
}
