import fs from 'node:fs';
import Module from 'node:module';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { BroadcastChannel } from 'node:worker_threads';
import type { FileAccess } from '../../algorithm/limits.js';
import { FILE_CHANNEL } from './worker-messages.js';

type Report = (kind: FileAccess['kind'], path: unknown) => void;

/** The functions of `node:fs` that take a path first. Each may also have a `Sync` variant. */
const FS_FUNCTIONS: Readonly<Record<FileAccess['kind'], readonly string[]>> = {
  read: ['readFile', 'createReadStream', 'stat', 'lstat', 'exists', 'access'],
  list: ['readdir', 'opendir'],
  write: ['writeFile', 'appendFile', 'createWriteStream', 'mkdir'],
};

/**
 * Tells the watchdog about every path that this thread uses from now on, whether or not it exists.
 * That covers Node's two module loaders, the transpiler, and the algorithm's own calls.
 * @returns a function that reports an access by another process, such as Python
 */
export function reportFileAccesses(): (access: FileAccess) => void {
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
  observeRequire(report);
  observeImport();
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
function observeRequire(report: Report): void {
  beforeCalls(Module, '_findPath', (args) => {
    const [name, folders] = args as [string, readonly string[] | null];
    for (const folder of isAbsolute(name) ? [''] : (folders ?? [])) {
      for (const suffix of SUFFIXES) {
        report('read', resolve(folder, name) + suffix);
      }
    }
  });
  beforeCalls(Module.prototype, 'load', ([file]) => {
    for (let folder = dirname(String(file)); folder !== dirname(folder); folder = dirname(folder)) {
      report('read', join(folder, 'package.json'));
    }
  });
}

/**
 * A module with a hook for `import`. It is text because Node runs it in another thread. It reports
 * where a specifier points before resolving it, because that may fail, and then the result.
 */
const IMPORT_HOOK = `
import { fileURLToPath } from 'node:url';
import { BroadcastChannel } from 'node:worker_threads';

const channel = new BroadcastChannel(${JSON.stringify(FILE_CHANNEL)});
channel.unref();

function report(specifier, base) {
  if (!URL.canParse(specifier, base)) return;
  const url = new URL(specifier, base);
  if (url.protocol === 'file:') channel.postMessage({ kind: 'read', path: fileURLToPath(url) });
}

export async function resolve(specifier, context, next) {
  const { parentURL } = context;
  const isPath = /^(\\.{0,2}\\/|file:)/.test(specifier);
  if (isPath) report(specifier, parentURL);
  else report('node_modules/' + specifier, parentURL);

  const resolved = await next(specifier, context);
  report(resolved.url);
  for (let up = resolved.url.split('/').length - 4; up >= 0; up--) {
    report('../'.repeat(up) + 'package.json', resolved.url);
  }
  return resolved;
}`;

function observeImport(): void {
  Module.register(`data:text/javascript,${encodeURIComponent(IMPORT_HOOK)}`);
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
