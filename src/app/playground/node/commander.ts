type Listener = (...details: readonly unknown[]) => void;

/** The subset of Node's EventEmitter that commander uses. */
export class EventEmitter {
  readonly #listeners = new Map<string, readonly Listener[]>();

  on(event: string, listener: Listener): this {
    this.#listeners.set(event, [...(this.#listeners.get(event) ?? []), listener]);
    return this;
  }

  prependListener(event: string, listener: Listener): this {
    this.#listeners.set(event, [listener, ...(this.#listeners.get(event) ?? [])]);
    return this;
  }

  emit(event: string, ...details: readonly unknown[]): boolean {
    for (const listener of this.#listeners.get(event) ?? []) listener.apply(this, [...details]);
    return this.listenerCount(event) > 0;
  }

  listenerCount(event: string): number {
    return this.#listeners.get(event)?.length ?? 0;
  }
}

/** The parts of `process` that commander reads. */
export const [env, stdout, stderr] = [{}, {}, {}];
