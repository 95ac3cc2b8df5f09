import { type Ballot, ownerOf } from '../protocol/cluster.js';

/** A server's state for one slot: its highest promised ballot and its last vote. */
export interface Acceptor {
  readonly promised: Ballot;
  readonly vote: { readonly ballot: Ballot; readonly value: string } | undefined;
}

/**
 * Whether some Paxos execution produces these last votes in a slot. An acceptor keeps only its last
 * vote, so this searches for earlier votes that make every value safe in its ballot ("Paxos Made
 * Simple", P2c). No two acceptors may have different values in the same ballot. With `isChosen`, a
 * quorum must also have accepted the highest ballot's value in a single ballot.
 */
export function haveHistory(
  acceptors: readonly Acceptor[],
  leaders: number,
  isChosen = false,
): boolean {
  const values = new Map(
    acceptors.flatMap(({ vote }) => (vote ? [[vote.ballot, vote.value]] : [])),
  );
  const last = acceptors.map(({ vote }) => (vote ? [vote.ballot] : []));
  const votes = isChosen ? withChoice(last) : last;
  return votes !== undefined && new Search(acceptors, leaders).complete({ values, votes });
}

/** After this many attempts, the votes are assumed possible. Only contrived states reach it. */
const MAX_ATTEMPTS = 20_000;

/** How many unused ballots to try between two used ones. Further ones are equivalent. */
const MAX_UNUSED_BALLOTS = 3;

/** The ballots in which each acceptor has voted, in increasing order, and the value of each. */
interface History {
  readonly values: ReadonlyMap<Ballot, string>;
  readonly votes: readonly (readonly Ballot[])[];
}

/** Adds the votes by which a quorum chose a value in one ballot, if the last votes allow that. */
function withChoice(last: History['votes']): History['votes'] | undefined {
  const size = Math.floor(last.length / 2) + 1;
  const chosenIn = last.flat().sort((a, b) => b - a)[size - 1];
  if (chosenIn === undefined) return undefined;
  return last.map((own) => (own[0]! > chosenIn ? [chosenIn, ...own] : own));
}

class Search {
  readonly #quorum: number;
  #attempts = 0;

  constructor(
    readonly acceptors: readonly Acceptor[],
    readonly leaders: number,
  ) {
    this.#quorum = Math.floor(acceptors.length / 2) + 1;
  }

  /** Whether earlier votes can be added so that every value is safe in its ballot. */
  complete(history: History): boolean {
    if (++this.#attempts > MAX_ATTEMPTS) return true;
    for (const [ballot, value] of history.values) {
      const least = this.#leastReport(history, ballot, value);
      if (least === undefined) continue;
      return this.#extensions(history, ballot, value, least).some((it) => this.complete(it));
    }
    return true;
  }

  /**
   * Returns undefined if a quorum of promises allows the value. Otherwise returns the lowest ballot
   * in which an earlier vote for the value would allow it, or Infinity if there is no quorum.
   */
  #leastReport({ values, votes }: History, ballot: Ballot, value: string): Ballot | undefined {
    const reports = votes
      .flatMap((own, i) => (this.acceptors[i]!.promised >= ballot ? [lastBelow(own, ballot)] : []))
      .sort((a, b) => a - b);
    const least = reports[this.#quorum - 1] ?? Number.POSITIVE_INFINITY;
    const isSafe = least === 0 || reports.some((it) => it >= least && values.get(it) === value);
    return isSafe ? undefined : least;
  }

  /** The ways to extend the history by one vote that the ballot's quorum reports to its leader. */
  #extensions(history: History, ballot: Ballot, value: string, least: Ballot): readonly History[] {
    const { values, votes } = history;
    const tried = new Set<string>();
    return votes.flatMap((own, i) => {
      const key = `${this.acceptors[i]!.promised} ${own}`;
      if ((own.at(-1) ?? 0) < ballot || tried.has(key)) return [];
      tried.add(key);
      const from = Math.max(least, lastBelow(own, ballot) + 1);
      return this.#ballots(history, value, from, ballot).map((earlier) => ({
        values: new Map([...values, [earlier, value]]),
        votes: votes.with(
          i,
          [...own, earlier].sort((a, b) => a - b),
        ),
      }));
    });
  }

  /** The ballots in [from, to) in which the value could have been proposed. */
  #ballots({ values }: History, value: string, from: Ballot, to: Ballot): readonly Ballot[] {
    const used = [...values.keys()].filter((it) => it >= from && it < to);
    const same = used.filter((it) => values.get(it) === value);
    return [...same, ...[from - 1, ...used].flatMap((it) => this.#unusedAfter(it, to, values))];
  }

  /** The next few ballots above `after` that a server has started but that have no votes. */
  #unusedAfter(after: Ballot, to: Ballot, values: History['values']): readonly Ballot[] {
    const found: Ballot[] = [];
    let missed = 0;
    for (let it = after + 1; it < to && !values.has(it) && missed < this.leaders; it++) {
      const isStarted = this.acceptors[ownerOf(it, this.leaders)]!.promised >= it;
      missed = isStarted ? 0 : missed + 1;
      if (isStarted && found.push(it) === MAX_UNUSED_BALLOTS) break;
    }
    return found;
  }
}

/** The last of these ballots below `limit`, or 0 if there is none. */
function lastBelow(ballots: readonly Ballot[], limit: Ballot): Ballot {
  return ballots.findLast((it) => it < limit) ?? 0;
}
