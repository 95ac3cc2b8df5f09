import { quote } from '../../../support/text/json.js';
import type { TraceHeader, TraceVoting } from './event.js';
import { unknownFieldFault } from './mapped-fields.js';
import { BallotTable } from './paxos/ballot.js';
import { quorumsIntersect, type Voters, votersOf, weightOf } from './paxos/quorum.js';
import { EVENT_FIELDS, PAXOS_HEADER } from './paxos/shapes.js';
import { optInFault } from './raft/opt-in.js';
import { RAFT_FIELDS, RAFT_HEADER } from './raft/shapes.js';
import { serverIn } from './rank.js';
import { fault, type TraceFault, unknownServer } from './rule.js';

/** Maximum number of servers in a trace. */
export const MAX_SERVERS = 1000;

/** Maximum number of servers in a merged log, where each event retries every waiting server. */
const MAX_WAITING = 100;

/**
 * Returns the first problem with a header, including unsafe quorums, or undefined if it is valid.
 */
export function headerFault(header: TraceHeader): TraceFault | undefined {
  const { servers } = header;
  return (
    serverListFault(servers) ??
    otherProtocolFault(header) ??
    orderFault(header) ??
    optInFault(header) ??
    parserFault(header) ??
    unknownFieldFault(header) ??
    unknownServerFault(servers, header.voters?.flat(), ['voters']) ??
    unknownServerFault(servers, [serverIn(header.start?.term) ?? []].flat(), ['start', 'term']) ??
    unknownServerFault(servers, [header.start?.leader ?? []].flat(), ['start', 'leader']) ??
    votersFault(servers, header) ??
    unknownServerFault(servers, header.roles?.proposers, ['roles', 'proposers']) ??
    firstBallotFault(header)
  );
}

/** Returns a fault if the voters are invalid or the quorums are unsafe. */
export function votersFault(
  servers: readonly string[],
  voting: TraceVoting,
  acceptorsAt: readonly string[] = ['roles', 'acceptors'],
): TraceFault | undefined {
  return (
    unknownServerFault(servers, voting.roles?.acceptors, acceptorsAt) ??
    unknownServerFault(servers, Object.keys(voting.weights ?? {}), ['weights']) ??
    quorumFault(votersOf(servers, voting), voting)
  );
}

function otherProtocolFault(header: TraceHeader): TraceFault | undefined {
  const isRaft = header.protocol === 'raft';
  const belongs = isRaft
    ? 'belongs to Multi-Paxos, but the header says "protocol":"raft"'
    : 'belongs to Raft, but the header does not say "protocol":"raft"';
  const field = Object.keys(isRaft ? PAXOS_HEADER : RAFT_HEADER).find(
    (it) => header[it as keyof TraceHeader] !== undefined,
  );
  if (field) return fault('trace.protocol', [field], `the field "${field}" ${belongs}`);
  for (const [name, kind] of Object.entries(header.mapping?.events ?? {}))
    if (!Object.hasOwn(isRaft ? RAFT_FIELDS : EVENT_FIELDS, kind))
      return fault('trace.protocol', ['mapping', 'events', name], `the event "${kind}" ${belongs}`);
  return undefined;
}

function orderFault({ order, protocol, servers }: TraceHeader): TraceFault | undefined {
  if (order === 'received' && protocol === 'raft') {
    const message = 'a Raft log supports only "order":"servers"';
    return fault('trace.order', ['order'], message);
  }
  if (order !== 'servers' || servers.length <= MAX_WAITING) return undefined;
  return fault(
    'trace.order',
    ['order'],
    `"order":"servers" supports at most ${MAX_WAITING} servers`,
  );
}

function parserFault({ mapping }: TraceHeader): TraceFault | undefined {
  for (const [i, source] of [mapping?.parser ?? []].flat().entries()) {
    try {
      new RegExp(source);
    } catch (error) {
      return fault('trace.mapping', ['mapping', 'parser', i], (error as SyntaxError).message);
    }
  }
  return undefined;
}

function firstBallotFault({ servers, firstBallot }: TraceHeader): TraceFault | undefined {
  if (firstBallot === undefined) return undefined;
  const found = new BallotTable(servers).findOrAdd(firstBallot, ['firstBallot']);
  return 'code' in found ? found : undefined;
}

function serverListFault(servers: readonly string[]): TraceFault | undefined {
  if (servers.length > MAX_SERVERS)
    return fault(
      'trace.servers',
      ['servers', MAX_SERVERS],
      `a trace can have at most ${MAX_SERVERS} servers`,
    );
  const twice = servers.findIndex((name, i) => servers.indexOf(name) !== i);
  if (twice < 0) return undefined;
  const message = `server ${quote(servers[twice])} is listed twice`;
  return fault('trace.servers', ['servers', twice], message);
}

function unknownServerFault(
  servers: readonly string[],
  names: readonly string[] = [],
  path: readonly string[],
): TraceFault | undefined {
  const known = new Set(servers);
  const i = names.findIndex((name) => !known.has(name));
  if (i < 0) return undefined;
  return unknownServer(names[i]!, [...path, path[0] === 'weights' ? names[i]! : i]);
}

function quorumFault(voters: Voters, { roles }: TraceVoting): TraceFault | undefined {
  const { weights, promises, accepts } = voters;
  const total = weightOf(weights);
  const count = weights.filter((weight) => weight > 0).length;
  for (const [size, path] of [[promises, 'promises'] as const, [accepts, 'accepts'] as const]) {
    if (size >= 1 && size <= total) continue;
    const message =
      total === count
        ? `quorum size ${size} is impossible with ${count} servers`
        : `quorum weight ${size} is impossible with a total weight of ${total}`;
    return fault('trace.quorum-size', ['quorum', path], message);
  }
  if (quorumsIntersect(voters)) return undefined;
  const what = total === count ? 'size' : 'weight';
  const hint = roles === undefined ? '; if only some servers vote, list them under "roles"' : '';
  const message =
    `with ${count} servers, a promise quorum of ${what} ${promises} and an accept quorum of ` +
    `${what} ${accepts} may be disjoint${hint}`;
  return fault('trace.quorums-disjoint', ['quorum'], message);
}
