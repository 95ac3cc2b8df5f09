/** A ballot or a term, ordered by round and then by its server's position in the header. */
export class Rank {
  readonly round: number;
  /** The server's position in the header, or −1 if the name contains no known server. */
  readonly place: number;

  constructor(
    readonly name: string | number,
    servers: readonly string[],
  ) {
    this.round = typeof name === 'number' ? name : Number.parseInt(name, 10);
    this.place = typeof name === 'number' ? -1 : servers.indexOf(serverIn(name)!);
  }

  isBelow(other: Rank): boolean {
    return this.round === other.round ? this.place < other.place : this.round < other.round;
  }
}

/** The server in a ballot or term like `5.p1`. */
export function serverIn(name: Rank['name'] | undefined): string | undefined {
  return typeof name === 'string' ? name.slice(name.indexOf('.') + 1) : undefined;
}
