import type { RaftEventOf } from '../event.js';
import { early, fault, type TraceFault } from '../rule.js';
import { countCopies } from './commitment.js';
import type { RaftServer } from './server.js';
import type { RaftState } from './state.js';
import { alwaysMeet, showVoters, type VoterSets, voterSets } from './voters.js';

/** A server counts with other voters from now on, whatever its log says. */
export function checkReconfigure(
  state: RaftState,
  server: RaftServer,
  event: RaftEventOf<'reconfigure'>,
  line: number,
): TraceFault | undefined {
  const voters = voterSets(event.voters);
  const broken = server.leads() ? mayNotMeet(state, server, voters) : undefined;
  if (broken) return broken;
  server.voters = voters;
  if (!server.leads()) return undefined;
  server.term.leader!.voters = voters;
  return countCopies(state, server, line);
}

/** Why a leader may not create an entry with these voters now. */
export function unsafeChange(
  state: RaftState,
  server: RaftServer,
  voters: VoterSets,
): TraceFault | undefined {
  const tooEarly = (why: string): TraceFault =>
    early('trace.reconfigured-early', ['voters'], `${server.name} changes the voters, but ${why}`);
  const present = server.voters ? undefined : server.log.configuration;
  if (present && !state.committed.has(present))
    return tooEarly(`the change in entry ${present.index} is not committed`);
  const isJoint = voters.length > 1 || state.votersOf(server).length > 1;
  if (!isJoint && !server.term.leader!.hasCommitted)
    return tooEarly(`has committed nothing in term ${server.term.name}`);
  return mayNotMeet(state, server, voters);
}

function mayNotMeet(
  state: RaftState,
  server: RaftServer,
  after: VoterSets,
): TraceFault | undefined {
  const before = state.votersOf(server);
  if (alwaysMeet(before, after)) return undefined;
  const message =
    `${server.name} changes the voters from ${showVoters(before)} to ${showVoters(after)}, ` +
    'whose majorities need not have a server in common';
  return fault('trace.quorums-disjoint', ['voters'], message);
}
