import type { ReplicationCode } from '../../codes.js';

/** The Multi-Paxos rules that a trace must follow, each with the hint shown for a violation. */
export const TRACE_RULES = {
  'trace.quorums-disjoint':
    'use quorums that overlap, because disjoint quorums can choose different values',
  'trace.ballot-of-another':
    'give each proposer its own ballots, or one ballot could have two values',
  'trace.ballot-reused':
    'start a higher ballot after a crash, or add "stable":"all" to the header if proposers ' +
    'persist their proposals',
  'trace.ballot-below-first':
    'use no ballot below "firstBallot", which skips phase 1 only because it is the lowest',
  'trace.ballot-not-higher':
    'start a ballot higher than any that this proposer has used in these slots, or log "slots" ' +
    'if each slot has its own ballots',
  'trace.promise-before-prepare': 'log "prepare" before sending the request',
  'trace.promise-not-higher':
    "never lower an acceptor's ballot, or a stale proposer could reach a quorum",
  'trace.promise-forgotten':
    'keep promises in stable storage, because proposers still rely on them after a crash',
  'trace.promise-hides-accepted':
    'report the last accepted value in every promise, because it may have been chosen',
  'trace.accepted-forgotten':
    'keep accepted values in stable storage, because they may have been chosen',
  'trace.promise-reports-unaccepted': 'report only values that the acceptor has accepted',
  'trace.propose-without-quorum':
    'wait for promises from a quorum, which reveal any value that may have been chosen',
  'trace.propose-not-highest':
    'propose the reported value with the highest ballot, because it may have been chosen; ' +
    'OmniPaxos (Sequence Paxos) and Zab follow other rules and are not supported',
  'trace.two-values-in-ballot': 'propose only one value per slot in each ballot',
  'trace.accept-before-propose': 'log "propose" before sending the proposal',
  'trace.accept-below-promise':
    'reject ballots below the promised one, because a proposer relies on that promise',
  'trace.accept-below-accepted':
    'reject ballots below the last accepted one, whose value may have been chosen',
  'trace.chosen-without-quorum': 'wait until a quorum has accepted the value in the same ballot',
  'trace.chosen-differs': 'learn only the value that a quorum accepted for the slot',
  'trace.execute-past-gap': 'execute commands in slot order',
  'trace.execute-unchosen': 'wait until the value is chosen, because it can be replaced until then',
  'trace.execute-differs': 'execute the chosen command, or replicas will diverge',
  'trace.executed-twice': 'execute each slot only once, or replicas will diverge',
  'trace.request-executed-twice': 'skip requests that were already applied, because clients retry',
  'trace.request-skipped': 'skip a request only if it was already applied',
  'trace.execution-diverges': 'make every replica apply or skip the same commands',
  'trace.crashed-acts': 'log "recover" before any other event from a crashed server',
  'trace.crashed-twice': 'log "recover" between two crashes',
  'trace.recovered-uncrashed': 'log "crash" before "recover"',
  'trace.recovered-ahead': 'recover only state that the server had before it crashed',
  'trace.snapshot-unexecuted': 'include only executed slots in a snapshot',
  'trace.reconfigured-unchosen':
    'change the acceptors only through a command chosen in an earlier slot',
  'trace.reconfigured-late': 'change the acceptors only for slots that have no proposal yet',
  'trace.truncated': 'log "truncate" only after the last event for those slots',
} as const satisfies Partial<Record<ReplicationCode, string>>;
