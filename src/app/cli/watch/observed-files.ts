import type { Files } from '../../../commands/framework/host/files.js';
import type { FileAccess } from '../../../topics/algorithms/cli.js';

/** What each method does with the path that is its first argument. */
const ACCESSES: Readonly<
  Record<Exclude<keyof Files, 'directory' | 'isInMemory'>, FileAccess['kind']>
> = {
  status: 'read',
  realPath: 'read',
  read: 'read',
  peek: 'read',
  readWhole: 'read',
  assertRunnable: 'read',
  list: 'list',
  write: 'write',
  replace: 'write',
  assertWritable: 'write',
  freeSpace: 'write',
  makeFolder: 'write',
  resultFile: 'write',
};

/** Wraps a file system, so that `onAccess` is called before each use of a path. */
export function observedFiles(files: Files, onAccess: (access: FileAccess) => void): Files {
  return new Proxy(files, {
    get(target, name: keyof typeof ACCESSES) {
      const member: unknown = target[name];
      if (typeof member !== 'function' || !Object.hasOwn(ACCESSES, name)) return member;

      return (path: string, ...rest: readonly unknown[]): unknown => {
        onAccess({ kind: ACCESSES[name], path });
        return member.call(target, path, ...rest);
      };
    },
  });
}
