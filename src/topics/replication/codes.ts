import { topicCode } from '../../support/input/codes.js';

/** This topic's diagnostic codes and their meanings. `explanations/` has their examples. */
export const REPLICATION_CODES = {
  // A trace is the event log of a Paxos or Raft implementation.
  'trace.servers': 'a trace lists a server twice, or lists more than 1000 servers',
  'trace.quorum-size': 'a quorum size is not between 1 and the number of servers',
  'trace.unknown-server': 'an event or ballot refers to a server that is not in the header',
  'trace.mapping': 'a line matches the mapping, but a field is missing or invalid',
  'trace.silent-log': 'warning: one of several logs yields no event',
  'trace.unchecked': 'the log contains no events, so there is nothing to check',
  'trace.wrong-role': 'a server acts in a role that the header does not give it',
  'trace.slot-range': 'an event refers to a slot before the first slot',
  'trace.ballot-kind': 'a trace mixes numeric ballots with (round, server) ballots',
  'trace.quorums-disjoint': 'two quorums that must intersect can be disjoint',
  'trace.ballot-of-another': "a server starts or proposes in another server's ballot",
  'trace.ballot-reused': 'after a crash, a server restarts a ballot or proposes a new value in it',
  'trace.ballot-below-first': 'a ballot is lower than the first ballot declared in the header',
  'trace.ballot-not-higher': 'a server starts a ballot lower than one it has started in that slot',
  'trace.promise-before-prepare': 'an acceptor promises a ballot before its proposer starts it',
  'trace.promise-not-higher':
    'an acceptor promises a ballot lower than one it has already promised or accepted',
  'trace.promise-forgotten': 'an acceptor breaks a promise that it made before a crash',
  'trace.promise-hides-accepted':
    'a promise omits the highest ballot that the acceptor has accepted',
  'trace.accepted-forgotten': 'an acceptor forgets a value that it accepted before a crash',
  'trace.promise-reports-unaccepted':
    'a promise reports a value that the acceptor has not accepted',
  'trace.propose-without-quorum':
    'a value is proposed or accepted before a quorum has promised the ballot for that slot',
  'trace.propose-not-highest':
    'the proposed value is not the highest-ballot value that the quorum reported',
  'trace.two-values-in-ballot': 'one ballot has two different values for the same slot',
  'trace.accept-before-propose': 'an acceptor accepts a value before it is proposed',
  'trace.accept-below-promise': 'an acceptor accepts a ballot lower than one it has promised',
  'trace.accept-below-accepted':
    'an acceptor accepts a ballot lower than one it has already accepted for that slot',
  'trace.chosen-without-quorum':
    'a server learns a value that no quorum has accepted in a single ballot',
  'trace.chosen-differs': 'a server learns a value other than the chosen one',
  'trace.execute-past-gap': 'a replica executes a slot before the preceding slot',
  'trace.execute-unchosen': 'a replica executes a slot before a value is chosen for it',
  'trace.execute-differs': 'a replica executes a command other than the chosen one',
  'trace.executed-twice': 'a replica executes a slot twice',
  'trace.request-executed-twice': 'a request that is chosen in two slots is applied twice',
  'trace.request-skipped': 'a replica skips a command that was never applied',
  'trace.execution-diverges': 'one replica applies a command that another replica skips',
  'trace.crashed-acts': 'a server acts while it is down',
  'trace.crashed-twice': 'a server crashes again before it recovers',
  'trace.recovered-uncrashed': 'a server recovers without having crashed',
  'trace.recovered-ahead': 'a server recovers to a state that it was never in',
  'trace.snapshot-unexecuted':
    'a snapshot or truncated log prefix covers slots that no replica has executed',
  'trace.reconfigured-unchosen':
    'the set of voters changes without a chosen reconfiguration command',
  'trace.reconfigured-late': 'the set of voters changes for a slot that already has a proposal',
  'trace.truncated': 'an event refers to a truncated slot',
  'trace.protocol': 'a line or header field belongs to the other protocol',
  'trace.order': 'the lines cannot be ordered as the header specifies',
  'trace.start': 'a Raft log or an etcd trace does not start where the checker expects',
  'trace.term-decreased':
    "a server acts in a term lower than its previous term or its entry's term",
  'trace.voted-twice': 'a server votes for two candidates in one term',
  'trace.vote-outdated': 'a server votes for a candidate whose log is less up to date than its own',
  'trace.log-forgotten': "a server's log does not end with the last entry that it stored",
  'trace.lead-without-quorum': 'a server becomes leader without a majority of votes',
  'trace.two-leaders': 'a term has two leaders',
  'trace.lead-incomplete': 'a leader is missing an entry that was committed in an earlier term',
  'trace.append-past-gap': 'a server stores an entry without the preceding entry',
  'trace.append-unknown': 'a server stores an entry that the leader of that term did not create',
  'trace.reconfigured-early': 'a leader changes the voters while another change may be in progress',
  'trace.two-values-in-entry': 'two entries have the same index and term but different values',
  'trace.append-mismatch': 'a server and the leader have different entries before the same entry',
  'trace.persist-unknown': 'a server persists an entry that it has not appended',
  'trace.committed-removed': 'a server removes or replaces a committed entry',
  'trace.removed-without-conflict':
    "a server removes an entry that does not conflict with the leader's log",
  'trace.commit-past-log': 'a server commits or executes an entry that it does not have',
  'trace.commit-differs': 'two different entries are committed at the same index',
  'trace.commit-old-term': 'an entry from an earlier term is committed by counting replicas',
  'trace.commit-without-quorum': 'an entry is committed before a majority has stored it',
  'trace.snapshot-older': 'a server installs a snapshot that is older than its state',
  // A story is a script for the Multi-Paxos simulator.
  'story.server-range': 'a server number is out of range',
  'story.server-twice': "a server's state is given twice",
  'story.value': 'a value is neither a command nor no-op',
  'story.request-twice': 'two different commands have the same client and request number',
  'story.slot-unknown': 'a server knows the value of a slot for which nothing is chosen',
  'story.slot-range': 'a slot range is empty, or a slot is listed twice',
  'story.ballot-choice': 'a server starts a ballot that is too low or belongs to another server',
  'story.vote-twice': 'a server has accepted two values for one slot',
  'story.vote-promise': 'a server has accepted a ballot higher than the one it has promised',
  'story.vote-ballot': 'servers have accepted different values for the same slot and ballot',
  'story.vote-against': 'a server has accepted a different value for a slot after one was chosen',
  'story.vote-unpromised': 'a server has accepted a ballot that no quorum has promised',
  'story.votes-conflict': 'no execution of the protocol produces these votes for a slot',
  'story.ballot-owner': 'a ballot is in use, but its owner has not promised it',
  'story.not-chosen': 'a value is listed as chosen, but no quorum has accepted it',
  'story.too-large': 'a story has too many events to print',
  'story.step': 'a step does not have exactly one action',
  'story.no-message': 'a step delivers or drops a message that is not in transit',
  'story.is-down': 'a step makes a crashed server act',
  'story.is-up': 'a server recovers although it has not crashed',
  'story.no-leader': 'a server campaigns although it is not allowed to lead',
  'replication.unsafe': 'Multi-Paxos reaches a state that violates safety',
  'replication.not-live': 'a stable Multi-Paxos leader fails to decide',
  'replication.incomplete': 'the search exceeds the state limit',
} as const;

export type ReplicationCode = keyof typeof REPLICATION_CODES;

/** Lets a diagnostic have one of these codes. The compiler rejects an unknown one. */
export const replicationCode = topicCode<ReplicationCode>;
