import type { Run } from '../../../src/model/events/run.js';

/** A cut: for each process, the number of its events that precede the cut. */
type Kept = readonly number[];

/** Whether a message is sent, or received, on the left, read off the events themselves. */
export function isLeft(run: Run, kept: Kept, kind: 'send' | 'receive', message: number): boolean {
  return run.events.some((log, p) =>
    log.slice(0, kept[p]).some((event) => event.kind === kind && event.message === message),
  );
}

/** The combinations in which every message that is received on the left is sent there. */
export function consistentCuts(run: Run, choices = checkpoints(run, () => true)): readonly Kept[] {
  const messages = received(run);
  return [...combinations(choices)].filter((kept) =>
    messages.every(({ from, to, sent, got }) => got >= kept[to]! || sent < kept[from]!),
  );
}

/** The messages of the application that arrive, each with the numbers of its two events. */
export function received({ events, messages }: Run) {
  return messages.flatMap(({ from, to, control }, message) => {
    const [sent = -1, got = -1] = [from, to].map((p) =>
      events[p]!.findIndex((event) => 'message' in event && event.message === message),
    );
    return control || got < 0 ? [] : [{ message, from, to, sent, got }];
  });
}

/** Every way to choose one of the numbers for each process. */
export function* combinations(choices: readonly (readonly number[])[]): Generator<Kept> {
  const [first, ...others] = choices;
  if (first === undefined) return yield [];
  for (const choice of first) for (const rest of combinations(others)) yield [choice, ...rest];
}

/** How many events each process has done initially, at its checkpoints, and, if `present`, now. */
export function checkpoints(
  run: Run,
  present: (process: number) => boolean,
): readonly (readonly number[])[] {
  return run.events.map((log, p) => {
    const stored = log.flatMap((event, i) => (event.kind === 'checkpoint' ? [i + 1] : []));
    const initial = log[0]?.kind === 'init' ? 1 : 0;
    return [
      initial,
      ...stored,
      ...(present(p) ? [log.filter((event) => event.kind !== 'crash').length] : []),
    ];
  });
}

/** The consistent combination in which all processes have done as much as in any other. */
export function maximum(run: Run, choices: readonly (readonly number[])[]): Kept {
  const consistent = consistentCuts(run, choices);
  const best = run.events.map((_, p) => Math.max(...consistent.map((kept) => kept[p]!)));
  if (!consistent.some((kept) => kept.every((count, p) => count === best[p])))
    throw new Error('there is no maximum');
  return best;
}
