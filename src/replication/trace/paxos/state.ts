import type { Path } from '../../../kernel/model/model.js';
import type { BallotName, ClientRequest, TraceHeader } from '../event.js';
import { fault, type TraceFault } from '../rule.js';
import { BallotRecord, BallotTable } from './ballot.js';
import { type Voters, votersOf } from './quorum.js';
import { ServerRecord } from './server.js';
import { SlotRecord } from './slot.js';

/**
 * All that the checker remembers of a trace. It grows with slots that are not truncated, with
 * ballots and with executed requests.
 */
export class TraceState {
  readonly servers: readonly ServerRecord[];
  readonly ballots: BallotTable;
  readonly requests = new Requests();
  readonly #places: ReadonlyMap<string, number>;
  readonly #slots = new Map<number, SlotRecord>();
  /** The voters from each slot on, the latest first. */
  readonly #voters: { readonly from: number; readonly voters: Voters }[];
  readonly firstSlot: number;
  /** Whether a proposer still knows after a crash what it has proposed. */
  readonly areProposersStable: boolean;
  /** Whether the lines of different servers stand in the order in which they happened. */
  readonly isOrdered: boolean;
  /** The highest slot in which a value is proposed. */
  proposed = 0;
  /** The last slot that any server has executed. */
  executed: number;
  /** The last slot that was truncated, and the line with that event. */
  truncated: number;
  truncatedIn = 0;
  chosen = 0;

  constructor(header: TraceHeader) {
    const { servers, roles = {}, firstSlot = 1, firstBallot } = header;
    const { proposers = servers, acceptors = servers } = roles;
    this.firstSlot = firstSlot;
    this.executed = firstSlot - 1;
    this.truncated = firstSlot - 1;
    this.servers = servers.map((name, place) => {
      const own = { isProposer: proposers.includes(name), isAcceptor: acceptors.includes(name) };
      return new ServerRecord(name, place, own, firstSlot);
    });
    this.#places = placesOf(servers);
    this.#voters = [{ from: Number.NEGATIVE_INFINITY, voters: votersOf(servers, header) }];
    this.isOrdered = header.order === undefined;
    this.areProposersStable = header.stable === 'all';
    this.ballots = new BallotTable(this.#places);
    if (firstBallot !== undefined) this.ballots.beginWith(firstBallot);
  }

  /** The voters in a slot. */
  voters(slot: number): Voters {
    // Most systems never change their voters, and this is asked for every acceptance.
    const latest = this.#voters[0];
    if (latest !== undefined && slot >= latest.from) return latest.voters;
    for (const { from, voters } of this.#voters) if (slot >= from) return voters;
    throw new Error(`nobody votes in slot ${slot}`);
  }

  /** From this slot on, others vote. It must be above that of all such changes before. */
  reconfigure(from: number, voters: Voters): void {
    this.#voters.unshift({ from, voters });
  }

  /** The slot from which on the last voters vote. */
  get configuredFrom(): number {
    return this.#voters[0]!.from;
  }

  server(name: string): ServerRecord | undefined {
    const place = this.#places.get(name);
    return place === undefined ? undefined : this.servers[place];
  }

  nameOf(place: number): string {
    return this.servers[place]?.name ?? '';
  }

  /** The ballot of an event, or what is wrong with the name at `path`. */
  ballot(name: BallotName, path: Path): BallotRecord | TraceFault {
    const ballot = this.ballots.find(name);
    return ballot instanceof BallotRecord ? ballot : fault(ballot.code, path, ballot.message);
  }

  /** The slot, if the trace has mentioned it. */
  known(number: number): SlotRecord | undefined {
    return this.#slots.get(number);
  }

  /** The slot of an event. */
  slot(number: number): SlotRecord | TraceFault {
    const known = this.#slots.get(number);
    if (known !== undefined) return known;
    if (number < this.firstSlot) return beforeFirst(this, number, ['slot']);
    if (number <= this.truncated)
      return fault(
        'trace.truncated',
        ['slot'],
        `slot ${number} was truncated in line ${this.truncatedIn}`,
      );
    const slot = new SlotRecord();
    this.#slots.set(number, slot);
    return slot;
  }

  truncate(through: number, line: number): void {
    for (let number = this.truncated + 1; number <= through; number++) this.#slots.delete(number);
    for (const { accepted, promised } of this.servers) {
      accepted.dropBelow(through + 1);
      promised.dropBelow(through + 1);
    }
    this.truncated = through;
    this.truncatedIn = line;
  }
}

export function beforeFirst({ firstSlot }: TraceState, slot: number, path: Path): TraceFault {
  const message =
    `there is no slot ${slot}: the first one is ${firstSlot}, unless the header says ` +
    `"firstSlot":${slot}`;
  return fault('trace.slot-range', path, message);
}

/** Why the first ballot of a header is not a ballot of its servers. */
export function firstBallotFault({ servers, firstBallot }: TraceHeader): TraceFault | undefined {
  if (firstBallot === undefined) return undefined;
  const wrong = new BallotTable(placesOf(servers)).beginWith(firstBallot);
  return wrong && fault(wrong.code, ['firstBallot'], wrong.message);
}

/** The position of each server in the header. */
export function placesOf(servers: readonly string[]): ReadonlyMap<string, number> {
  return new Map(servers.map((name, place) => [name, place]));
}

interface Client {
  highest: number;
  readonly slots: Map<number, number>;
}

/** The executed requests and their slots. */
class Requests {
  readonly #clients = new Map<string, Client>();

  /** The slot in which it was executed. */
  slotOf({ client, sequence }: ClientRequest): number | undefined {
    return this.#clients.get(client)?.slots.get(sequence);
  }

  /**
   * Whether a later request of the same client was executed. Many systems remember only the last
   * one of each client.
   */
  isOutdated({ client, sequence }: ClientRequest): boolean {
    return (this.#clients.get(client)?.highest ?? -1) > sequence;
  }

  add({ client, sequence }: ClientRequest, slot: number): void {
    const known = this.#clients.get(client);
    if (known === undefined)
      this.#clients.set(client, { highest: sequence, slots: new Map([[sequence, slot]]) });
    else {
      known.highest = Math.max(known.highest, sequence);
      known.slots.set(sequence, slot);
    }
  }
}
