import { basename, dirname, resolve } from 'node:path';
import { listFolder } from '../../../../commands/check/inputs/folder-proofs.js';
import { CHECK_INPUTS, VERIFY_INPUTS } from '../../../../commands/check/inputs/policy.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import { isFolder } from '../../../../commands/framework/host/files.js';
import { isHidden } from '../../../../commands/framework/input/walk.js';
import { realPathOf } from '../../../../scenario/permissions.js';
import { groupBy } from '../../../../support/collections/groups.js';
import type { NamedPath } from './named-paths.js';

/** Which commands of the scenarios cover a file. */
export class Coverage {
  readonly #context: Context;
  readonly #byPath: ReadonlyMap<string, readonly NamedPath[]>;
  readonly #byRealPath: ReadonlyMap<string, readonly NamedPath[]>;
  /** The real paths of the files that a command checks in a folder, by command and folder. */
  readonly #checked = new Map<string, Promise<ReadonlySet<string>>>();

  constructor(context: Context, inputs: readonly NamedPath[]) {
    this.#context = context;
    this.#byPath = groupBy(inputs, ({ path }) => path);
    this.#byRealPath = groupBy(inputs, ({ realPath }) => realPath);
  }

  /** Whether any command names the file, or a folder above it. */
  async isInput(path: string): Promise<boolean> {
    return this.#inputsAround(path, await realPathOf(resolve(path))).length > 0;
  }

  /**
   * Returns the commands that cover a file. A command covers each file that it names. In a folder,
   * `check` and `verify` cover the files that they check, and other commands cover every file.
   */
  async commandsCovering(path: string): Promise<ReadonlySet<string>> {
    const realPath = await realPathOf(resolve(path));
    const commands = new Set<string>();
    for (const input of this.#inputsAround(path, realPath)) {
      const { command } = input;
      const selectsFiles =
        (command === 'check' || command === 'verify') &&
        (await isFolder(this.#context.files, input.path));
      if (!selectsFiles || (await this.#filesCheckedBy(input)).has(realPath)) {
        commands.add(command);
      }
    }
    return commands;
  }

  /** A scenario may name a file by another path than the one on which the walk has found it. */
  #inputsAround(path: string, realPath: string): readonly NamedPath[] {
    return [
      ...withFoldersAbove(resolve(path)).flatMap((above) => this.#byPath.get(above) ?? []),
      ...withFoldersAbove(realPath).flatMap((above) => this.#byRealPath.get(above) ?? []),
    ];
  }

  #filesCheckedBy({ command, realPath }: NamedPath): Promise<ReadonlySet<string>> {
    const key = `${command} ${realPath}`;
    const policy = command === 'verify' ? VERIFY_INPUTS : CHECK_INPUTS;
    const checked =
      this.#checked.get(key) ??
      listFolder(this.#context, realPath, policy).then(
        ({ proofs }) => new Set(proofs.map((proof) => proof.realPath)),
      );
    this.#checked.set(key, checked);
    return checked;
  }
}

/** Returns a path and the folders above it, up to a hidden one, which no command would enter. */
function withFoldersAbove(path: string): readonly string[] {
  const parent = dirname(path);
  if (parent === path) {
    return [path];
  }
  return isHidden(basename(parent)) ? [path, parent] : [path, ...withFoldersAbove(parent)];
}
