import type { Path } from '../../../kernel/model/model.js';
import { plural } from '../../../words/count.js';
import {
  type AcceptEvent,
  type ProposeEvent,
  sameTraceValue,
  showValue,
  type TraceValue,
} from '../event.js';
import { early, fault, type TraceFault, unknownServer } from '../rule.js';
import type { BallotRecord } from './ballot.js';
import { claimBallot, wrongRole } from './phase-one.js';
import { quorumWords } from './quorum.js';
import type { ServerRecord } from './server.js';
import { ProposalRecord, type SlotRecord } from './slot.js';
import type { TraceState } from './state.js';

/** A proposer asks the acceptors to accept a value. */
export function checkPropose(
  state: TraceState,
  server: ServerRecord,
  event: ProposeEvent,
  line: number,
): TraceFault | undefined {
  const ballot = state.ballot(event.ballot, ['ballot']);
  if ('code' in ballot) return ballot;
  const slot = state.slot(event.slot);
  if ('code' in slot) return slot;
  const broken = claimBallot(state, server, ballot, line);
  if (broken) return broken;
  const known = slot.find(ballot);
  const words = (): string =>
    `${server.name} proposes ${showValue(event.value)} in ballot ${ballot.name} in slot ` +
    `${event.slot}`;
  if (known !== undefined) {
    const wrong = differs(known, event.value, words) ?? isTooLate(state, server, known, words);
    known.proposedIn ||= line;
    return wrong;
  }
  const forgotten = goesOnAfterCrash(state, server, ballot, words);
  if (forgotten) return forgotten;
  const members = event.promises === undefined ? undefined : placesOf(state, event.promises);
  if (members !== undefined && 'code' in members) return members;
  const unsafe = whyUnsafe(state, event, ballot, slot, members, words);
  if (unsafe) return unsafe;
  const proposal = new ProposalRecord(ballot, event.value, line, state.servers.length);
  proposal.proposedIn = line;
  addProposal(state, event.slot, slot, proposal);
  return undefined;
}

function addProposal(
  state: TraceState,
  number: number,
  slot: SlotRecord,
  proposal: ProposalRecord,
): void {
  slot.proposals.push(proposal);
  if (number > state.proposed) state.proposed = number;
}

/**
 * A proposer that has used a ballot before a crash can only propose more in it if its stable
 * storage tells what it has proposed.
 */
function goesOnAfterCrash(
  state: TraceState,
  server: ServerRecord,
  ballot: BallotRecord,
  words: () => string,
): TraceFault | undefined {
  if (server.crashedIn === 0 || state.areProposersStable) return undefined;
  const lines = [ballot.usedIn, ...[...ballot.promises.values()].map(({ line }) => line)];
  const since = state.isOrdered ? Math.min(...lines) : ballot.usedIn;
  if (!server.hasCrashedSince(since)) return undefined;
  const message =
    `${words()}, but this ballot is from before its crash in line ${server.crashedIn}, and the ` +
    'header does not say that proposers have stable storage';
  return fault('trace.ballot-reused', ['ballot'], message);
}

function placesOf(state: TraceState, names: readonly string[]): readonly number[] | TraceFault {
  const places = new Set<number>();
  for (const [i, name] of names.entries()) {
    const server = state.server(name);
    if (server === undefined) return unknownServer(name, ['promises', i]);
    places.add(server.place);
  }
  return [...places];
}

/**
 * An acceptor accepts a value. If its proposal is not in the log yet, the acceptance shows that
 * there was one.
 */
export function checkAccept(
  state: TraceState,
  server: ServerRecord,
  event: AcceptEvent,
  line: number,
): TraceFault | undefined {
  if (!server.roles.isAcceptor) return wrongRole(server, 'acceptor');
  const ballot = state.ballot(event.ballot, ['ballot']);
  if ('code' in ballot) return ballot;
  const slot = state.slot(event.slot);
  if ('code' in slot) return slot;
  const broken =
    breaksPromise(server, event.slot, ballot) ?? overwrites(server, event.slot, slot, ballot);
  if (broken) return broken;
  const known = slot.find(ballot);
  const words = (): string =>
    `${server.name} accepts ${showValue(event.value)} in ballot ${ballot.name} in slot ` +
    `${event.slot}`;
  const wrong =
    known === undefined
      ? whyUnsafe(state, event, ballot, slot, undefined, words)
      : differs(known, event.value, words);
  if (wrong) return wrong;
  const proposal = known ?? new ProposalRecord(ballot, event.value, line, state.servers.length);
  if (known === undefined) addProposal(state, event.slot, slot, proposal);
  addTo(state, server, event.slot, slot, proposal, line);
  return undefined;
}

function addTo(
  state: TraceState,
  server: ServerRecord,
  number: number,
  slot: SlotRecord,
  proposal: ProposalRecord,
  line: number,
): void {
  if (proposal.isAcceptedBy(server.place)) return;
  if (slot.acceptedBy(server.place) === undefined) server.accepted.add(number);
  proposal.acceptedIn[server.place] = line;
  const { weights, accepts } = state.voters(number);
  proposal.accepts += weights[server.place]!;
  if (slot.chosen !== undefined || proposal.accepts < accepts) return;
  slot.chosen = proposal;
  slot.chosenIn = line;
  state.chosen++;
}

function breaksPromise(
  server: ServerRecord,
  slot: number,
  ballot: BallotRecord,
): TraceFault | undefined {
  const promised = server.promised.at(slot);
  if (promised === undefined || !ballot.isBelow(promised.ballot)) return undefined;
  const isForgotten = server.hasCrashedSince(promised.line);
  const crash = isForgotten ? `, before it crashed in line ${server.crashedIn}` : '';
  const message =
    `${server.name} accepts ballot ${ballot.name} in slot ${slot}, but it promised ballot ` +
    `${promised.ballot.name} in line ${promised.line}${crash}`;
  return fault(
    isForgotten ? 'trace.promise-forgotten' : 'trace.accept-below-promise',
    ['ballot'],
    message,
  );
}

function overwrites(
  server: ServerRecord,
  number: number,
  slot: SlotRecord,
  ballot: BallotRecord,
): TraceFault | undefined {
  const accepted = slot.acceptedBy(server.place);
  if (accepted === undefined || !ballot.isBelow(accepted.ballot)) return undefined;
  const line = accepted.acceptedIn[server.place]!;
  const isForgotten = server.hasCrashedSince(line);
  const crash = isForgotten ? `, before it crashed in line ${server.crashedIn}` : '';
  const message =
    `${server.name} accepts ballot ${ballot.name} in slot ${number}, but it accepted ` +
    `ballot ${accepted.ballot.name} there in line ${line}${crash}`;
  return fault(
    isForgotten ? 'trace.accepted-forgotten' : 'trace.accept-below-accepted',
    ['ballot'],
    message,
  );
}

function differs(
  known: ProposalRecord,
  value: TraceValue,
  words: () => string,
): TraceFault | undefined {
  if (sameTraceValue(known.value, value)) return undefined;
  const message =
    `${words()}, but the value of this ballot is ${showValue(known.value)} in line ` +
    `${known.line}`;
  return fault('trace.two-values-in-ballot', ['value'], message);
}

/** A proposer may accept its own proposal before it logs it. Other servers cannot. */
function isTooLate(
  state: TraceState,
  server: ServerRecord,
  known: ProposalRecord,
  words: () => string,
): TraceFault | undefined {
  if (known.proposedIn > 0) return undefined;
  if (!state.isOrdered) return goesOnAfterCrash(state, server, known.ballot, words);
  const other = known.acceptedIn.findIndex((line, place) => line > 0 && place !== server.place);
  if (other < 0) return undefined;
  const message =
    `${words()} only here, but ${state.nameOf(other)} accepted it in line ` +
    `${known.acceptedIn[other]}`;
  return fault('trace.accept-before-propose', ['ballot'], message);
}

/**
 * Why a value may not be proposed in a ballot and slot. A quorum must have promised the ballot, and
 * either none of its servers has accepted a lower ballot, or the highest lower ballot that they
 * have accepted has this value ("Paxos Made Simple", P2c). Promises were checked before, so what
 * they report is what their servers have accepted. `members`: the quorum must consist of these
 * servers. Below the first ballot there is nothing to ask about, so it needs no promises.
 */
function whyUnsafe(
  state: TraceState,
  { slot: number, value }: ProposeEvent | AcceptEvent,
  ballot: BallotRecord,
  slot: SlotRecord,
  members: readonly number[] | undefined,
  words: () => string,
): TraceFault | undefined {
  if (members === undefined && state.ballots.isFirst(ballot)) return undefined;
  const voters = state.voters(number);
  const weigh = (places: readonly number[]): number =>
    places.reduce((sum, place) => sum + voters.weights[place]!, 0);
  const outsider = members?.find((place) => ballot.promises.get(place)?.has(number) !== true);
  if (outsider !== undefined)
    return lacksQuorum(
      `${words()} and names the promise of ${state.nameOf(outsider)}, which has not ` +
        'promised that ballot for the slot',
      ['promises'],
    );
  const promised = members ?? placesThatPromised(ballot, number);
  const size = members === undefined ? voters.promises : weigh(members);
  if (weigh(promised) < voters.promises) {
    const who =
      promised.length === 0
        ? 'no server has'
        : `only ${promised.map((place) => state.nameOf(place)).join(' and ')} ` +
          `${plural(promised.length, 'has', 'have')}`;
    return lacksQuorum(
      `${words()}, but ${who} promised that ballot for the slot, and ` +
        quorumWords(voters, voters.promises),
      ['ballot'],
    );
  }
  if (slot.proposals.length === 0) return undefined;
  const below = promised.flatMap((place) => slot.acceptedBy(place, ballot) ?? []);
  /** The weight of the servers that have accepted nothing above a ballot and below this one. */
  const upTo = (highest: BallotRecord | undefined): number =>
    weigh(
      promised.filter((place) => {
        const accepted = slot.acceptedBy(place, ballot);
        return accepted === undefined || highest?.isBelow(accepted.ballot) === false;
      }),
    );
  if (below.length === 0 || upTo(undefined) >= size) return undefined;
  const isHighest = (it: ProposalRecord): boolean => upTo(it.ballot) >= size;
  if (below.some((it) => sameTraceValue(it.value, value) && isHighest(it))) return undefined;
  const highest = below.reduce((a, b) => (a.ballot.isBelow(b.ballot) ? b : a));
  const who = promised.find((place) => slot.acceptedBy(place, ballot) === highest)!;
  const message =
    `${words()}, but the highest ballot reported to it is ${highest.ballot.name}: ` +
    `${state.nameOf(who)} accepted ${showValue(highest.value)} in line ` +
    `${highest.acceptedIn[who]}`;
  return early('trace.propose-not-highest', ['value'], message);
}

function placesThatPromised(ballot: BallotRecord, slot: number): readonly number[] {
  const places: number[] = [];
  for (const [place, coverage] of ballot.promises) if (coverage.has(slot)) places.push(place);
  return places;
}

function lacksQuorum(message: string, path: Path): TraceFault {
  return early('trace.propose-without-quorum', path, message);
}
