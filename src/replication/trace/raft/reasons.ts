import type { Code } from '../../../input/codes.js';

/** The rules of Raft that a trace must keep, and the reason for each. */
export const RAFT_RULES = {
  'trace.term-decreased':
    'a server stores its term and never goes back; that is how outdated leaders fail',
  'trace.voted-twice': 'one vote per term, stored before it is sent, keeps a term to one leader',
  'trace.vote-outdated':
    'some voter has each committed entry, so a leader with a log as new has them all',
  'trace.log-forgotten': 'the leader counts on what a server has stored',
  'trace.lead-without-quorum':
    'two majorities have a server in common; fewer votes allow two leaders',
  'trace.two-leaders': 'they would create different entries with the same index and term',
  'trace.lead-incomplete': 'it would overwrite what was executed',
  'trace.append-past-gap': 'a log has no holes',
  'trace.append-unknown': 'index and term name one entry only if one leader creates it',
  'trace.reconfigured-early':
    'a change of an earlier leader may still win; their majorities need not meet',
  'trace.quorums-disjoint': 'two majorities without a common server can commit different entries',
  'trace.two-values-in-entry': 'a leader creates each of its entries once',
  'trace.append-mismatch':
    'the check of the entry before keeps logs the same up to their last common entry',
  'trace.persist-unknown': 'log "append" when an entry enters the log, and "persist" after it',
  'trace.committed-removed': 'committed entries stay',
  'trace.removed-without-conflict': 'a late message must not take back what was acknowledged',
  'trace.commit-past-log': 'what comes there later would count as committed',
  'trace.commit-differs': 'a follower commits only what it has compared with the leader',
  'trace.commit-old-term':
    "copies of older terms do not count; an entry of the leader's own term commits them, too",
  'trace.commit-without-quorum': 'what no majority has can still be replaced',
  'trace.snapshot-older': 'it would execute commands twice',
  'trace.executed-twice':
    'a server that executes an entry twice is in another state than one that executes it once',
  'trace.execute-past-gap': 'a command in the gap could change the results of later ones',
  'trace.execute-differs': 'servers that execute different commands end in different states',
  'trace.recovered-ahead': 'a server cannot recover with a later state than before its crash',
  'trace.crashed-acts': 'a crashed server does nothing until it recovers',
  'trace.crashed-twice': 'a server that is down cannot crash',
} as const satisfies Partial<Record<Code, string>>;
