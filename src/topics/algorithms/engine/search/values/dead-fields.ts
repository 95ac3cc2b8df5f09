import { inspect } from 'node:util';
import type { Work } from '../../../../../support/work.js';
import type { Values } from './values.js';

/*
 * Many algorithms keep data that no later step reads, such as last round's votes. States that
 * differ only in such dead fields behave the same, so merging them can shrink a search by orders of
 * magnitude. Nothing is derived from the source. Every field is presumed dead after each round, and
 * is replaced by a marker. The algorithm gets proxies for the objects that hold markers, and if it
 * reads a marker, that field becomes live and the search must start again.
 *
 * The invariant: a search during which `misses` did not change never saw a marker, so each of its
 * steps would have gone the same way with any value in those fields.
 *
 * `structuredClone` rejects a proxy without asking it. So code that is known to reach it is never
 * pruned, and if other code calls it, `isExposed` voids the search.
 */

/** A path of keys from the root of a state, and the markers that have been put there. */
class FieldPath {
  readonly parts = new Map<number, FieldPath>();
  /** Keyed by process and round. */
  readonly markers = new Map<number, Marker>();
  /** The rounds after which the field is live in every process. */
  readonly liveRounds = new Set<number>();
}

/** Stands for the value that one process had in one field after one round. */
class Marker {
  isLive = false;
  /** The markers of earlier rounds that this one has replaced, because nothing overwrote them. */
  readonly replaced = new Set<Marker>();
  readonly number: number;

  constructor(
    readonly owner: DeadFields,
    readonly path: FieldPath,
    readonly round: number,
  ) {
    this.number = owner.values.numberOfConstant(this);
  }

  // Printing a proxy bypasses its traps, but asks each object that it finds for one of these.
  get [Symbol.toStringTag](): never {
    return this.owner.miss(this);
  }

  get [inspect.custom](): never {
    return this.owner.miss(this);
  }
}

/** Learns which fields of an algorithm's states are dead, and removes them. */
export class DeadFields {
  /** How often a marker was read. A result is void if this changed while it was computed. */
  misses = 0;
  /** Whether the algorithm may have noticed a proxy. Pruning is then unsound for it. */
  isExposed = false;
  /** Whether a field that one process reads becomes live in all, which saves restarts. */
  isCautious = false;
  readonly #root = new FieldPath();
  readonly #markers = new Map<number, Marker>();
  /** The target of each proxy. */
  readonly #targets = new WeakMap<object, object>();

  constructor(
    readonly values: Values,
    readonly processes: number,
  ) {}

  /** Runs work that may meet markers. Copying is slower meanwhile. */
  *guarding<T>(work: Work<T>): Work<T> {
    this.values.guard = {
      isHidden: (number) => this.#markers.has(number),
      wrap: (object) => {
        const proxy = new Proxy(object, this.#traps);
        this.#targets.set(proxy, object);
        return proxy;
      },
      unwrap: (object) => this.#targets.get(object) ?? object,
    };
    const clone = globalThis.structuredClone;
    globalThis.structuredClone = (...given) => {
      this.isExposed = true;
      return clone(...given);
    };
    try {
      return yield* work;
    } finally {
      globalThis.structuredClone = clone;
      this.values.guard = undefined;
    }
  }

  /** The number of the state in which each dead field holds its marker. */
  pruned(state: number, process: number, round: number, path = this.#root): number {
    return this.values.withFields(state, (key, value) => {
      const part = path.parts.get(key) ?? path.parts.set(key, new FieldPath()).get(key)!;
      if (!this.values.isLeaf(value)) return this.pruned(value, process, round, part);
      const marker = this.#markerAt(part, process, round);
      if (marker.isLive || part.liveRounds.has(round)) return value;
      const earlier = this.#markers.get(value);
      if (earlier) marker.replaced.add(earlier);
      return marker.number;
    });
  }

  /** Records that the algorithm read a marker, and stops the call. */
  miss(marker: Marker): never {
    this.misses++;
    // The loop also visits the markers that it adds.
    const read = new Set([marker]);
    for (const it of read) {
      it.isLive = true;
      if (this.isCautious) it.path.liveRounds.add(it.round);
      for (const earlier of it.replaced) read.add(earlier);
    }
    throw new Error('a field that seemed unused was read');
  }

  #markerAt(path: FieldPath, process: number, round: number): Marker {
    const key = round * this.processes + process;
    const known = path.markers.get(key);
    if (known) return known;
    const marker = new Marker(this, path, round);
    path.markers.set(key, marker);
    this.#markers.set(marker.number, marker);
    return marker;
  }

  #checked<T>(value: T): T {
    return typeof value === 'object' && value instanceof Marker ? this.miss(value) : value;
  }

  /** These are the only operations on an object that reveal the value of a field. */
  readonly #traps: ProxyHandler<object> = {
    get: (target, key, receiver) => this.#checked(Reflect.get(target, key, receiver)),
    getOwnPropertyDescriptor: (target, key) => {
      const field = Reflect.getOwnPropertyDescriptor(target, key);
      this.#checked(field?.value);
      return field;
    },
    defineProperty: (target, key, field) => {
      this.#checked(Reflect.getOwnPropertyDescriptor(target, key)?.value);
      return Reflect.defineProperty(target, key, field);
    },
    // An ordinary assignment would go through the two traps above, and count as reading.
    set: (target, key, value, receiver) =>
      this.#targets.get(receiver) === target && Object.hasOwn(target, key)
        ? Reflect.set(target, key, value)
        : Reflect.set(target, key, value, receiver),
  };
}
