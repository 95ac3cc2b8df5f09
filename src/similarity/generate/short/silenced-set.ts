import type { Split } from './split.js';

/** A set of processes, in increasing order. */
export type Processes = readonly number[];

/**
 * The processes that are silent from some round on, with the previous and next such sets. `before`
 * is empty for the first set, and `after` is empty for the last. The part of the short chain that
 * silences one set is called a turn, and the change that the silence hides is its act (see
 * `recursion.ts`).
 */
export interface SilencedSet {
  readonly silent: Processes;
  readonly before: Processes;
  readonly after: Processes;
}

/** The turns for these sets. The first and last sets only supply `before` and `after`. */
export function silencedSets(sets: readonly Processes[]): readonly SilencedSet[] {
  return sets
    .slice(1, -1)
    .map((silent, i) => ({ silent, before: sets[i] ?? [], after: sets[i + 2] ?? [] }));
}

/**
 * The order in which the non-silent processes lose and regain the round-`k` messages from a turn's
 * newly silenced processes, group by group. Each group is silent in round k+1 while its messages
 * change, so it has the size of that round's silent set. The last group is silent during the turn's
 * act, so it need not lose the messages, and it is the first to regain them.
 */
export class GroupOrder {
  readonly others: Processes;
  /** The number of groups. */
  readonly count: number;
  readonly #size: number;
  readonly #first: Processes;
  readonly #last: Processes;
  readonly #middle: Processes;
  readonly #losing: Processes;
  readonly #regaining: Processes;

  constructor(split: Split, k: number, { silent, before, after }: SilencedSet) {
    this.#size = split.size(k + 1);
    this.count = split.groups(k);
    this.others = complement(split.n, silent);
    const arrival =
      before.length === 0 ? undefined : boundaryGroups(split, k, before, silent).first;
    const departure = after.length === 0 ? undefined : boundaryGroups(split, k, silent, after).last;
    this.#first = arrival ?? departure ?? [];
    this.#last = departure ?? this.#first;
    const free = without(this.others, union(this.#first, this.#last));
    this.#middle = padded(free.slice(-this.#size), this.others.toReversed(), this.#size);
    this.#losing = without(this.others, union(this.#first, this.#middle));
    this.#regaining = without(this.others, union(this.#last, this.#middle));
  }

  /** Group `i` (from 0) in the order of losing messages. The last is silent during the act. */
  lose(i: number): Processes {
    if (i === 0) return this.#first;
    return i === this.count - 1 ? this.#middle : this.#group(this.#losing, i - 1, this.#first);
  }

  /** Group `i` (from 0) in the order of regaining messages. The first is silent during the act. */
  regain(i: number): Processes {
    if (i === 0) return this.#middle;
    return i === this.count - 1
      ? this.#last
      : this.#group(this.#regaining, this.count - 2 - i, this.#middle);
  }

  /**
   * The processes that still hear the newly silenced ones after the first `groups` groups (at least
   * one) have lost their messages.
   */
  hearingAfterLoss(groups: number): Processes {
    const lost = this.#cut(this.#losing, groups - 1);
    return without(this.others, union(this.#first, this.#losing.slice(0, lost)));
  }

  /**
   * The processes that hear them after the first `groups` groups (at least one) have regained the
   * messages.
   */
  hearingAfterRegain(groups: number): Processes {
    return union(
      this.#middle,
      this.#regaining.slice(this.#cut(this.#regaining, this.count - 1 - groups)),
    );
  }

  /**
   * Splits `rest` into count − 2 groups whose sizes differ by at most one. Returns group `i`,
   * padded with processes that have already had their turn.
   */
  #group(rest: Processes, i: number, from: Processes): Processes {
    return padded(rest.slice(this.#cut(rest, i), this.#cut(rest, i + 1)), from, this.#size);
  }

  #cut(rest: Processes, i: number): number {
    return Math.floor((i * rest.length) / (this.count - 2));
  }
}

/**
 * The last group of one round-`k` silent set and the first group of the next. If all incoming
 * processes fit, the old and new sets are equal once these groups are added. Otherwise the groups
 * hold as many incoming and outgoing processes as fit.
 */
function boundaryGroups(
  split: Split,
  k: number,
  old: Processes,
  next: Processes,
): { readonly last: Processes; readonly first: Processes } {
  const [size, incoming, outgoing] = [split.size(k + 1), without(next, old), without(old, next)];
  if (!split.canSwap(k, incoming.length))
    return { last: incoming.slice(0, size), first: outgoing.slice(0, size) };
  const all = padded(
    union(old, next),
    complement(split.n, union(old, next)),
    split.silent(k) + size,
  );
  return { last: without(all, old), first: without(all, next) };
}

export function union(some: Processes, others: Processes): Processes {
  return [...some, ...without(others, some)].sort((a, b) => a - b);
}

export function without(some: Processes, others: Processes): Processes {
  if (others.length === 0) return some;
  const out = new Uint8Array(Math.max(some.at(-1) ?? 0, some[0] ?? 0, others.at(-1) ?? 0) + 1);
  for (const p of others) out[p] = 1;
  return some.filter((p) => out[p] !== 1);
}

export function complement(n: number, some: Processes): Processes {
  const out = new Uint8Array(n);
  for (const p of some) out[p] = 1;
  const others: number[] = [];
  for (let p = 0; p < n; p++) if (out[p] === 0) others.push(p);
  return others;
}

/** Pads `some` to `size` with processes from `from`. */
function padded(some: Processes, from: Processes, size: number): Processes {
  return some.length >= size ? some : union(some, without(from, some).slice(0, size - some.length));
}
