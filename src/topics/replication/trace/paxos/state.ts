import type { Path } from '../../../../kernel/model/model.js';
import type { ClientRequest, TraceHeader } from '../event.js';
import { fault, type TraceFault } from '../rule.js';
import { BallotTable } from './ballot.js';
import { type Voters, votersOf } from './quorum.js';
import { ServerRecord } from './server.js';
import { SlotRecord } from './slot.js';

/** The input to a rule: the trace so far, and the next event's server and line. */
export interface PaxosContext {
  readonly state: TraceState;
  readonly server: ServerRecord;
  readonly line: number;
  /** Whether a promise need not report what its server has accepted. */
  readonly ignoreOmissions?: boolean;
}

/**
 * The checker's state for a Paxos trace. It grows with the number of untruncated slots, ballots and
 * executed requests.
 */
export class TraceState {
  readonly names: readonly string[];
  readonly servers = new Map<string, ServerRecord>();
  readonly ballots: BallotTable;
  readonly requests = new Requests();
  /** The slots that the trace has mentioned. */
  readonly slots = new Map<number, SlotRecord>();
  /** Each configuration and the slot at which it starts, latest first. */
  readonly configurations: { readonly from: number; readonly voters: Voters }[];
  readonly firstSlot: number;
  /** Whether a proposer remembers its proposals after a crash. */
  readonly areProposersStable: boolean;
  /** Whether lines from different servers are in causal order. */
  readonly isOrdered: boolean;
  /** The code for a line that lacks a field, which depends on whether the log is mapped. */
  readonly missingFieldCode: 'trace.mapping' | 'format.schema';
  /** The highest slot in which a value is proposed. */
  proposed = 0;
  /** The last slot that any server has executed. */
  executed: number;
  /** The last slot that was truncated, and the line with that event. */
  truncated: number;
  truncatedIn = 0;
  /** The number of slots that have a chosen value. */
  chosen = 0;

  constructor(header: TraceHeader) {
    const { servers, roles = {}, firstSlot = 1, firstBallot } = header;
    const { proposers = servers, acceptors = servers } = roles;
    this.firstSlot = firstSlot;
    this.executed = firstSlot - 1;
    this.truncated = firstSlot - 1;
    this.names = servers;
    for (const [id, name] of servers.entries()) {
      const server = new ServerRecord(name, id, firstSlot - 1);
      server.roles.proposer = proposers.includes(name);
      server.roles.acceptor = acceptors.includes(name);
      this.servers.set(name, server);
    }
    this.configurations = [{ from: Number.NEGATIVE_INFINITY, voters: votersOf(servers, header) }];
    this.isOrdered = header.order === undefined;
    this.missingFieldCode = header.mapping ? 'trace.mapping' : 'format.schema';
    this.areProposersStable = header.stable === 'all';
    this.ballots = new BallotTable(servers, firstBallot);
  }

  /** The voters in a slot. */
  voters(slot: number): Voters {
    for (const { from, voters } of this.configurations) if (slot >= from) return voters;
    throw new Error(`slot ${slot} has no voters`);
  }

  /**
   * Returns the record for a slot, creating it if needed, or a fault if the slot is out of range.
   */
  slot(number: number): SlotRecord | TraceFault {
    const known = this.slots.get(number);
    if (known !== undefined) return known;
    if (number < this.firstSlot) return beforeFirst(this, number, ['slot']);
    if (number <= this.truncated) {
      const message = `slot ${number} was truncated on line ${this.truncatedIn}`;
      return fault('trace.truncated', ['slot'], message);
    }
    const slot = new SlotRecord();
    this.slots.set(number, slot);
    return slot;
  }

  truncate(through: number, line: number): void {
    for (let number = this.truncated + 1; number <= through; number++) this.slots.delete(number);
    for (const { accepted, promised, started } of this.servers.values()) {
      accepted.dropBelow(through + 1);
      promised.dropBelow(through + 1);
      started.dropBelow(through + 1);
    }
    this.ballots.dropBelow(through + 1);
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

/** The executed requests and their slots. */
class Requests {
  readonly #clients = new Map<string, { highest: number; readonly slots: Map<number, number> }>();

  /** The slot in which the request was executed. */
  slotOf({ client, sequence }: ClientRequest): number | undefined {
    return this.#clients.get(client)?.slots.get(sequence);
  }

  /**
   * Whether this request or a later one from the same client was executed. Many systems remember
   * only each client's latest request.
   */
  isOutdated({ client, sequence }: ClientRequest): boolean {
    return (this.#clients.get(client)?.highest ?? -1) >= sequence;
  }

  add({ client, sequence }: ClientRequest, slot: number): void {
    const known = this.#clients.get(client) ?? { highest: sequence, slots: new Map() };
    known.highest = Math.max(known.highest, sequence);
    known.slots.set(sequence, slot);
    this.#clients.set(client, known);
  }
}
