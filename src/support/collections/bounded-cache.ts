/** Caches values that are slow to compute. It is emptied when full, so its memory is bounded. */
export class BoundedCache<Key, Value> {
  readonly #values = new Map<Key, Value>();

  constructor(readonly capacity = 4096) {}

  get(key: Key): Value | undefined {
    return this.#values.get(key);
  }

  /** Returns the value, so that `cache.get(key) ?? cache.set(key, compute())` yields it. */
  set(key: Key, value: Value): Value {
    if (this.#values.size >= this.capacity) this.#values.clear();
    this.#values.set(key, value);
    return value;
  }
}
