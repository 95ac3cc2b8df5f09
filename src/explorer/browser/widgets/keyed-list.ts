/**
 * Caches the elements of a changing list. Existing entries keep their elements, so the browser lays
 * out only the new ones. Entries must be unique within a list.
 */
export class KeyedList<Entry> {
  #elements: ReadonlyMap<string, HTMLElement> = new Map();

  /** `make` creates an entry's element, which must depend only on that entry. */
  constructor(readonly make: (entry: Entry) => HTMLElement) {}

  of(entries: readonly Entry[]): readonly HTMLElement[] {
    const before = this.#elements;
    this.#elements = new Map(
      entries.map((entry) => {
        const key = JSON.stringify(entry, withBigInts);
        return [key, before.get(key) ?? this.make(entry)];
      }),
    );
    return [...this.#elements.values()];
  }
}

function withBigInts(_: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value;
}
