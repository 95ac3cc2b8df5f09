type Hear = (...details: readonly unknown[]) => void;

/** The subset of Node's EventEmitter that commander uses. */
export class EventEmitter {
  readonly #heard = new Map<string, readonly Hear[]>();

  on(event: string, hear: Hear): this {
    this.#heard.set(event, [...(this.#heard.get(event) ?? []), hear]);
    return this;
  }

  emit(event: string, ...details: readonly unknown[]): boolean {
    for (const hear of this.#heard.get(event) ?? []) hear.apply(this, [...details]);
    return this.listenerCount(event) > 0;
  }

  listenerCount(event: string): number {
    return this.#heard.get(event)?.length ?? 0;
  }
}

/** The parts of `process` that commander reads. */
export const [env, stdout, stderr] = [{}, {}, {}];
