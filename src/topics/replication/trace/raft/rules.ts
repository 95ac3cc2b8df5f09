import type { ReplicationCode } from '../../codes.js';

/** The Raft rules that a log must follow, each with the hint shown for a violation. */
export const RAFT_RULES = {
  'trace.term-decreased':
    'persist the current term and never lower it, so that stale leaders are rejected',
  'trace.voted-twice': 'grant one vote per term, and persist it before replying',
  'trace.vote-outdated':
    "vote only if the candidate's log is at least as up to date as the voter's",
  'trace.log-forgotten': 'keep stored entries across restarts, because the leader relies on them',
  'trace.lead-without-quorum': 'wait for votes from a majority, or a term could have two leaders',
  'trace.two-leaders': 'elect one leader per term, or two entries could share an index and term',
  'trace.lead-incomplete': 'elect only servers that have every committed entry',
  'trace.append-past-gap': 'reject an entry if the previous one is missing',
  'trace.append-unknown': "store only entries that the term's leader has created",
  'trace.reconfigured-early': 'first commit the previous change and an entry from the current term',
  'trace.quorums-disjoint':
    'change one voter at a time or use joint consensus, so that majorities overlap',
  'trace.two-values-in-entry': 'never change an entry after the leader has created it',
  'trace.append-mismatch': "check the previous entry's index and term before appending",
  'trace.persist-unknown': 'log "append" when an entry enters the log, and "persist" after it',
  'trace.committed-removed': 'never remove or overwrite a committed entry',
  'trace.removed-without-conflict':
    'truncate only on a conflict, so that a delayed message cannot remove acknowledged entries',
  'trace.commit-past-log': 'never advance the commit index past the end of the log',
  'trace.commit-differs': "commit only entries that are known to match the leader's log",
  'trace.commit-old-term':
    "count replicas only for entries from the leader's current term; OmniPaxos (Sequence Paxos) " +
    'and Zab follow other rules and are not supported',
  'trace.commit-without-quorum':
    'wait until a majority has stored the entry, because it can be overwritten until then',
  'trace.snapshot-older':
    'ignore snapshots older than the current state, or commands would be executed twice',
  'trace.executed-twice': 'execute each entry only once, or servers will diverge',
  'trace.execute-past-gap': 'execute entries in index order',
  'trace.execute-differs': "execute the committed entry's command, or servers will diverge",
  'trace.recovered-ahead': 'recover only state that the server had before it crashed',
  'trace.crashed-acts': 'log "recover" before any other event from a crashed server',
  'trace.crashed-twice': 'log "recover" between two crashes',
} as const satisfies Partial<Record<ReplicationCode, string>>;
