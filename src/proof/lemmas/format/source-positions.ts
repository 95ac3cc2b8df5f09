import type { Position } from '../../../support/input/diagnostic.js';

type Key = string | number;

/** A node on a path. A path may end in a string, which has no position of its own. */
interface Parts {
  readonly [key: Key]: Parts;
}

/** Maps the parts of a parsed value to their source positions. */
export class SourcePositions {
  readonly #parts = new WeakMap<object, Position>();
  readonly #keys = new WeakMap<object, Map<Key, Position>>();

  /** Records the position of a part or, given a key, of one of its fields. */
  mark<T extends object>(part: T, at: Position, key?: Key): T {
    if (key === undefined) this.#parts.set(part, at);
    else this.#keys.set(part, (this.#keys.get(part) ?? new Map()).set(key, at));
    return part;
  }

  /**
   * The position of the part at `path`, or of the nearest enclosing part that has one. The root
   * always has one.
   */
  at(root: object, path: readonly Key[]): Position {
    let found = this.#parts.get(root)!;
    let part = root as Parts;
    for (const key of path) {
      found = this.#keys.get(part)?.get(key) ?? found;
      part = part[key]!;
      found = this.#parts.get(part) ?? found;
    }
    return found;
  }
}
