import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { FileAccess } from '../../../topics/algorithms/cli.js';
import { isTemporaryName } from '../files/disk-files.js';
import { FileVersion } from './file-version.js';

/** Linux's virtual files change all the time. */
const VIRTUAL_PATH = /^\/(proc|sys)\//;

/**
 * What the latest run of a watched command depends on: the paths that it read or looked for, and
 * the folders that it listed. The command's own outputs are left out, or it would rerun forever.
 */
export class RunInputs {
  #versions = new Map<string, FileVersion>();
  #listings = new Map<string, readonly string[]>();
  /** The versions of the previous run's paths when this run started. */
  #atStart = new Map<string, FileVersion>();
  #startedAt = Date.now();
  #hasMissedChange = false;
  readonly #outputs = new Set<string>();

  /** @param isLog whether a file receives what the command prints */
  constructor(readonly isLog: (path: string) => boolean) {}

  startRun(): void {
    const paths = [...this.#versions.keys()];
    this.#startedAt = Date.now();
    this.#atStart = new Map(paths.map((path) => [path, new FileVersion(path)]));
    this.#versions = new Map();
    this.#listings = new Map();
    this.#outputs.clear();
    this.#hasMissedChange = false;
  }

  /** Records an access that is about to happen. */
  add(access: FileAccess): void {
    const path = resolve(access.path);
    if (VIRTUAL_PATH.test(path)) return;

    if (access.kind === 'write') {
      this.#outputs.add(path);
    } else if (!this.#versions.has(path)) {
      this.#versions.set(path, new FileVersion(path));
    }
    if (access.kind === 'list' && !this.#listings.has(path)) {
      this.#listings.set(path, namesIn(path));
    }
  }

  /**
   * Records an access by another process. The file may have changed again before the report
   * arrived, so any change since the start of the run counts.
   */
  addReported(access: FileAccess): void {
    const path = resolve(access.path);
    const isNew = !this.#versions.has(path);
    this.add(access);
    const version = this.#versions.get(path);
    if (!isNew || version === undefined) return;

    const atStart = this.#atStart.get(path);
    if (atStart) {
      this.#versions.set(path, atStart);
    } else if (version.changedAt > this.#startedAt && !this.#isOutput(path)) {
      this.#hasMissedChange = true;
    }
  }

  haveChanged(): boolean {
    const changed = [...this.#versions.values()].filter((it) => !it.isCurrent());
    const addedOrRemoved = [...this.#listings].flatMap(([folder, names]) =>
      differences(names, namesIn(folder)).map((name) => join(folder, name)),
    );
    const paths = [...changed.map((it) => it.path), ...addedOrRemoved];
    return this.#hasMissedChange || paths.some((path) => !this.#isOutput(path));
  }

  #isOutput(path: string): boolean {
    return this.#outputs.has(path) || this.isLog(path);
  }
}

/** A folder that cannot be listed counts as empty. */
function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).filter((name) => !isTemporaryName(name));
  } catch {
    return [];
  }
}

/** The names that are in only one of the lists. */
function differences(before: readonly string[], after: readonly string[]): readonly string[] {
  const names = new Set(before);
  for (const name of after) {
    if (!names.delete(name)) names.add(name);
  }
  return [...names];
}
