/**
 * A Paxos ballot or a Raft term, parsed so that it can be compared. Its name is a round such as
 * `7`, or a round and its owner such as `5.p1`. Ranks are ordered by round, and then by the owner's
 * position in the trace header's list of servers.
 */
export class Rank {
  /** A bigint only if it is too large for a number, so equal rounds have the same type. */
  readonly round: number | bigint;
  /** The owner's position in the header, or −1 if the name contains no known server. */
  readonly ownerId: number;

  constructor(
    readonly name: string | number,
    servers: readonly string[],
  ) {
    const digits = typeof name === 'number' ? name : /^\d*/.exec(name)![0];
    this.round = isLarge(digits) ? BigInt(digits) : Number(digits);
    const server = serverIn(name);
    this.ownerId = server === undefined ? -1 : servers.indexOf(server);
  }

  isBelow(other: Rank): boolean {
    return this.round === other.round ? this.ownerId < other.ownerId : this.round < other.round;
  }
}

/** The server in a ballot or term like `5.p1`. */
export function serverIn(name: Rank['name'] | undefined): string | undefined {
  if (typeof name !== 'string' || DIGITS.test(name)) return undefined;
  return name.slice(name.indexOf('.') + 1);
}

/** One name for each ballot: `"7"` becomes 7, and a number above 2^53 becomes its digits. */
export function canonicalName(name: Rank['name']): Rank['name'] {
  if (typeof name === 'number') return isLarge(name) ? `${BigInt(name)}` : name;
  return DIGITS.test(name) && !isLarge(name) ? Number(name) : name;
}

export function isSameRank(a: Rank['name'], b: Rank['name']): boolean {
  return canonicalName(a) === canonicalName(b);
}

const DIGITS = /^\d+$/;

function isLarge(round: string | number): boolean {
  return round !== Number.POSITIVE_INFINITY && Number(round) > Number.MAX_SAFE_INTEGER;
}
