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
