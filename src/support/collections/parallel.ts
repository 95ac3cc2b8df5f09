/**
 * Starts `work` for the items in order, at most `limit` at a time. After a failure, no more items
 * are started, and their promises reject with the same error.
 */
export function inParallel<T, R>(
  items: readonly T[],
  limit: number,
  work: (item: T) => Promise<R>,
): readonly Promise<R>[] {
  const waiting: (() => void)[] = [];
  let failure: { readonly error: unknown } | undefined;
  return items.map((item, i) => {
    const turn = i < limit ? Promise.resolve() : new Promise<void>((start) => waiting.push(start));
    const result = turn.then(() => (failure ? Promise.reject(failure.error) : work(item)));
    // The caller may stop awaiting after the first rejection, so each one is handled here too.
    void result
      .catch((error: unknown) => {
        failure ??= { error };
      })
      .then(() => waiting.shift()?.());
    return result;
  });
}

/** Lets jobs run side by side, except those that need the machine to themselves. */
export class ExclusiveJobs {
  readonly #started = new Set<Promise<unknown>>();
  #lastExclusive: Promise<unknown> = Promise.resolve();

  /** Starts `job` once the earlier exclusive jobs have ended. */
  shared<T>(job: () => Promise<T>): Promise<T> {
    const result = this.#lastExclusive.then(job);
    this.#started.add(result);
    return result.finally(() => this.#started.delete(result));
  }

  /** Starts `job` once all earlier jobs have ended, and holds back the later ones. */
  exclusive<T>(job: () => Promise<T>): Promise<T> {
    const result = Promise.allSettled([this.#lastExclusive, ...this.#started]).then(job);
    this.#lastExclusive = Promise.allSettled([result]);
    return result;
  }
}
