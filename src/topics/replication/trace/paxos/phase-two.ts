import { plural } from '../../../../support/text/count.js';
import {
  type AcceptEvent,
  type BareAcceptEvent,
  type ProposeEvent,
  sameTraceValue,
  showValue,
} from '../event.js';
import { earlyFault, fault, type TraceFault, unknownServer } from '../rule.js';
import type { BallotRecord } from './ballot.js';
import { ownPromiseHint } from './own-response.js';
import { claimBallot } from './phase-one.js';
import { quorumText } from './quorum.js';
import { ProposalRecord, type SlotRecord, showVote } from './slot.js';
import type { PaxosContext } from './state.js';

/*
 * The rules for "propose" and "accept" events in a Multi-Paxos trace. An `earlyFault` is one that a
 * later line from another server could still resolve. Fields such as `acceptedIn` hold line
 * numbers, where 0 means none yet. `voters.promises` and `voters.accepts` are the quorum weights
 * for phases 1 and 2. `isOrdered` means that lines from different servers are in causal order.
 */

/** A proposer asks the acceptors to accept a value, or an acceptor accepts it. */
export function checkPhaseTwo(
  context: PaxosContext,
  event: PhaseTwoContext['event'] | BareAcceptEvent,
): TraceFault | undefined {
  const { state, server, line } = context;
  const role = event.event === 'accept' ? server.lacksRole('acceptor') : undefined;
  const ballot = role ?? state.ballots.findOrAdd(event.ballot);
  if ('code' in ballot) return ballot;
  const slot = state.slot(event.slot);
  if ('code' in slot) return slot;
  if (event.value === undefined) {
    const bare = { state, server, line, event, ballot, slot };
    return outdatedFault(bare) ?? acceptProposed(bare);
  }
  const voting = { state, server, line, event, ballot, slot };
  if (event.event === 'accept') return outdatedFault(voting) ?? accept(voting);
  // This slot alone, with no open-ended part.
  const range = { slots: [event.slot], from: Number.POSITIVE_INFINITY };
  return claimBallot(context, ballot, range) ?? propose(voting, event.promises);
}

interface PhaseTwoContext<Event = ProposeEvent | AcceptEvent> extends PaxosContext {
  readonly event: Event;
  readonly ballot: BallotRecord;
  readonly slot: SlotRecord;
}

function describeEvent({ server, event, ballot }: PhaseTwoContext): string {
  return `${server.name} ${event.event}s ${showVote(event.value, ballot, event.slot)}`;
}

function propose(
  context: PhaseTwoContext,
  promises: readonly string[] | undefined,
): TraceFault | undefined {
  const existing = context.slot.find(context.ballot);
  const broken = existing
    ? (otherValueFault(context, existing) ?? lateProposalFault(context, existing))
    : (afterCrashFault(context) ??
      unknownPromiseFault(context, promises) ??
      whyUnsafe(context, promises));
  if (!broken) (existing ?? addProposal(context)).proposedIn ||= context.line;
  return broken;
}

/** If the proposal has not been logged yet, the acceptance implies it. */
function accept(context: PhaseTwoContext): TraceFault | undefined {
  const existing = context.slot.find(context.ballot);
  const broken = existing ? otherValueFault(context, existing) : whyUnsafe(context);
  if (!broken) addVote(context, existing ?? addProposal(context));
  return broken;
}

/** An acceptance without a value is a vote for the proposal that another line has shown. */
function acceptProposed(context: PhaseTwoContext<BareAcceptEvent>): TraceFault | undefined {
  const { state, server, event, ballot, slot } = context;
  const proposal = slot.find(ballot);
  if (proposal) return void addVote(context, proposal);
  const message =
    `${server.name} accepts ballot ${ballot.name} in slot ${event.slot} without a "value", ` +
    'and no earlier line shows what was proposed';
  const hint = 'log "propose" before the first "accept", or log or map the "value" of "accept"';
  return { ...earlyFault(state.missingFieldCode, [], message), hint };
}

function addProposal({ state, line, event, ballot, slot }: PhaseTwoContext): ProposalRecord {
  const proposal = new ProposalRecord(ballot, event.value, line, state.names.length);
  slot.proposals.push(proposal);
  state.proposed = Math.max(state.proposed, event.slot);
  return proposal;
}

function addVote(
  { state, server, line, event, slot }: PhaseTwoContext<{ readonly slot: number }>,
  proposal: ProposalRecord,
): void {
  if (proposal.isAcceptedBy(server.id)) return;
  if (slot.acceptedBy(server.id) === undefined) server.accepted.add(event.slot);
  proposal.acceptedIn[server.id] = line;
  const { weights, accepts } = state.voters(event.slot);
  proposal.accepts += weights[server.id]!;
  proposal.isChosen = proposal.accepts >= accepts;
  if (slot.chosen !== undefined || !proposal.isChosen) return;
  slot.chosen = proposal;
  slot.chosenIn = line;
  state.chosen++;
}

/**
 * After a crash, a proposer may continue in a ballot that had already begun in this slot only if it
 * keeps its proposals in stable storage.
 */
function afterCrashFault(context: PhaseTwoContext): TraceFault | undefined {
  const { state, server, event, ballot } = context;
  if (server.crashedIn === 0 || state.areProposersStable) return undefined;
  // A "prepare", "propose" or "promise" for this slot shows that the ballot had begun.
  const coverages = [ballot.uses, ...(state.isOrdered ? ballot.promises.values() : [])];
  const lines = coverages.flatMap((coverage) => coverage.at(event.slot)?.line ?? []);
  if (!lines.some((line) => server.hasCrashedSince(line))) return undefined;
  const message =
    `${describeEvent(context)}, but this ballot predates its ` +
    `crash on line ${server.crashedIn}, and the ` +
    'header does not say that proposers have stable storage';
  return fault('trace.ballot-reused', ['ballot'], message);
}

/** Rejects an acceptance if the acceptor has promised or accepted a higher ballot in this slot. */
function outdatedFault({
  server,
  event,
  ballot,
  slot,
}: PhaseTwoContext<{ readonly slot: number }>): TraceFault | undefined {
  const explain = (action: string) =>
    `accepts ballot ${ballot.name} in slot ${event.slot}, but it ${action}`;
  const promised = server.promised.at(event.slot);
  if (promised !== undefined && ballot.isBelow(promised.ballot)) {
    const how = explain(`promised ballot ${promised.ballot.name}`);
    return server.contradicts(promised.line, 'trace.accept-below-promise', 'ballot', how);
  }
  const accepted = slot.acceptedBy(server.id);
  if (accepted === undefined || !ballot.isBelow(accepted.ballot)) return undefined;
  const line = accepted.acceptedIn[server.id]!;
  const how = explain(`accepted ballot ${accepted.ballot.name} there`);
  return server.contradicts(line, 'trace.accept-below-accepted', 'ballot', how);
}

function otherValueFault(
  context: PhaseTwoContext,
  { value, line }: ProposalRecord,
): TraceFault | undefined {
  if (sameTraceValue(value, context.event.value)) return undefined;
  const why = `this ballot already has the value ${showValue(value)} on line ${line}`;
  return fault('trace.two-values-in-ballot', ['value'], `${describeEvent(context)}, but ${why}`);
}

/** A proposer may accept its own proposal before logging the proposal. Other servers may not. */
function lateProposalFault(
  context: PhaseTwoContext,
  { proposedIn, acceptedIn }: ProposalRecord,
): TraceFault | undefined {
  if (proposedIn > 0) return undefined;
  if (!context.state.isOrdered) return afterCrashFault(context);
  const other = acceptedIn.findIndex((line, id) => line > 0 && id !== context.server.id);
  if (other < 0) return undefined;
  const why = `${context.state.names[other]} already accepted it on line ${acceptedIn[other]}`;
  return fault('trace.accept-before-propose', ['ballot'], `${describeEvent(context)}, but ${why}`);
}

/** Rejects a proposal that cites a promise that was never made. */
function unknownPromiseFault(
  context: PhaseTwoContext,
  names: readonly string[] = [],
): TraceFault | undefined {
  const { servers } = context.state;
  const unknown = names.findIndex((name) => !servers.has(name));
  if (unknown >= 0) return unknownServer(names[unknown]!, ['promises', unknown]);
  const outsider = names.find((name) => !hasPromised(context, servers.get(name)!.id));
  if (outsider === undefined) return undefined;
  const why = `cites a promise from ${outsider}, which has not promised that ballot for the slot`;
  return earlyFault(
    'trace.propose-without-quorum',
    ['promises'],
    `${describeEvent(context)} and ${why}`,
  );
}

function hasPromised({ ballot, event }: PhaseTwoContext, id: number): boolean {
  return ballot.promises.get(id)?.at(event.slot) !== undefined;
}

/**
 * Returns a fault if the value is not safe to propose in this ballot and slot. A quorum must have
 * promised the ballot, and either none of its servers has accepted a lower ballot, or the highest
 * lower ballot that they have accepted has this value ("Paxos Made Simple", P2c). Promises have
 * already been checked, so their reports match what their servers accepted. If `members` is given,
 * the quorum must consist of those servers. The first ballot needs no promises, because there is no
 * lower ballot to ask about.
 */
function whyUnsafe(context: PhaseTwoContext, members?: readonly string[]): TraceFault | undefined {
  const { state, event, ballot, slot } = context;
  if (members === undefined && state.ballots.isFirst(ballot)) return undefined;
  const voters = state.voters(event.slot);
  const weigh = (ids: readonly number[]): number =>
    ids.reduce((sum, id) => sum + voters.weights[id]!, 0);
  const promised = members
    ? [...new Set(members)].map((name) => state.servers.get(name)!.id)
    : [...ballot.promises.keys()].filter((id) => hasPromised(context, id));
  if (weigh(promised) < voters.promises) return lacksQuorum(context, promised);
  if (slot.proposals.length === 0) return undefined;
  // Every cited promise counts. Without `members`, the proposer may have used any quorum.
  const quorumWeight = members ? weigh(promised) : voters.promises;
  const reports = promised.map((id) => slot.acceptedBy(id, ballot));
  // Any value is safe if a quorum has accepted nothing in a lower ballot.
  if (weigh(promised.filter((_, i) => !reports[i])) >= quorumWeight) return undefined;
  // Otherwise the value needs a vote such that a quorum reports nothing higher.
  const isHighestOfQuorum = (it: ProposalRecord): boolean =>
    weigh(promised.filter((_, i) => !reports[i] || !it.ballot.isBelow(reports[i].ballot))) >=
    quorumWeight;
  const votes = reports.filter((it) => it !== undefined);
  if (votes.some((it) => sameTraceValue(it.value, event.value) && isHighestOfQuorum(it)))
    return undefined;
  const highest = votes.reduce((a, b) => (a.ballot.isBelow(b.ballot) ? b : a));
  const reporter = promised[reports.indexOf(highest)]!;
  const message =
    `${describeEvent(context)}, but the highest ballot reported to it is ${highest.ballot.name}: ` +
    `${state.names[reporter]} accepted ${showValue(highest.value)} ` +
    `on line ${highest.acceptedIn[reporter]}`;
  return earlyFault('trace.propose-not-highest', ['value'], message);
}

function lacksQuorum(context: PhaseTwoContext, promised: readonly number[]): TraceFault {
  const voters = context.state.voters(context.event.slot);
  const names = promised.map((id) => context.state.names[id]).join(' and ');
  const who = names ? `only ${names} ${plural(promised.length, 'has', 'have')}` : 'no server has';
  const quorum = quorumText(voters, voters.promises);
  const message =
    `${describeEvent(context)}, but ${who} promised that ` + `ballot for the slot, and ${quorum}`;
  const hint = ownPromiseHint(context.state, context.event.slot, context.ballot, promised);
  return { ...earlyFault('trace.propose-without-quorum', ['ballot'], message), hint };
}
