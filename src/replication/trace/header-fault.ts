import { quote } from '../../words/quote.js';
import type { TraceHeader, TraceVoting } from './event.js';
import { doMeet, type Voters, votersOf, weightOf } from './paxos/quorum.js';
import { firstBallotFault, placesOf } from './paxos/state.js';
import { fault, type TraceFault } from './rule.js';

/** The most servers of a trace: more than any system has for one log. */
const MAX_SERVERS = 1000;

/** What is wrong with a header, or why its quorums are unsafe. */
export function headerFault(header: TraceHeader): TraceFault | undefined {
  const { servers } = header;
  return (
    tooManyOrTwice(servers) ??
    votersFault(servers, header) ??
    unknown(servers, header.roles?.proposers, ['roles', 'proposers']) ??
    firstBallotFault(header)
  );
}

/** What is wrong with the voters, or why the quorums are unsafe. */
export function votersFault(
  servers: readonly string[],
  voting: TraceVoting,
  acceptorsAt: readonly string[] = ['roles', 'acceptors'],
): TraceFault | undefined {
  return (
    unknown(servers, voting.roles?.acceptors, acceptorsAt) ??
    unknown(servers, Object.keys(voting.weights ?? {}), ['weights']) ??
    quorumFault(votersOf(servers, voting), voting)
  );
}

function tooManyOrTwice(servers: readonly string[]): TraceFault | undefined {
  if (servers.length > MAX_SERVERS)
    return fault(
      'trace.servers',
      ['servers', MAX_SERVERS],
      `there are at most ${MAX_SERVERS} servers`,
    );
  const twice = servers.findIndex((name, i) => servers.indexOf(name) !== i);
  if (twice < 0) return undefined;
  const message = `server ${quote(servers[twice])} is named twice`;
  return fault('trace.servers', ['servers', twice], message);
}

function unknown(
  servers: readonly string[],
  names: readonly string[] = [],
  path: readonly string[],
): TraceFault | undefined {
  const places = placesOf(servers);
  const i = names.findIndex((name) => !places.has(name));
  if (i < 0) return undefined;
  const message = `there is no server ${quote(names[i])} in the header`;
  return fault('trace.unknown-server', [...path, path[0] === 'weights' ? names[i]! : i], message);
}

function quorumFault(voters: Voters, { roles }: TraceVoting): TraceFault | undefined {
  const { weights, promises, accepts } = voters;
  const total = weightOf(weights);
  const count = weights.filter((weight) => weight > 0).length;
  for (const [size, path] of [[promises, 'promises'] as const, [accepts, 'accepts'] as const]) {
    if (size >= 1 && size <= total) continue;
    const message =
      total === count
        ? `a quorum of ${count} servers cannot have size ${size}`
        : `the servers have weight ${total} together, so a quorum cannot have weight ${size}`;
    return fault('trace.quorum-size', ['quorum', path], message);
  }
  if (doMeet(voters)) return undefined;
  const what = total === count ? '' : 'weight ';
  const hint = roles === undefined ? '; if not all of them vote, say under "roles" who does' : '';
  const message =
    `of ${count} servers, ${what}${promises} that promise and ${what}${accepts} that accept need ` +
    `not have one in common${hint}`;
  return fault('trace.quorums-disjoint', ['quorum'], message);
}
