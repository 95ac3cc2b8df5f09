import type { Code } from '../../../input/codes.js';

/**
 * The rules of Multi-Paxos that a trace must keep, and the reason for each. What breaks them is
 * described with all other codes.
 */
export const TRACE_RULES = {
  'trace.quorums-disjoint':
    'two quorums without a common server can choose different values: no server of the one ' +
    'knows what the other has accepted',
  'trace.ballot-of-another':
    'a ballot belongs to one proposer; otherwise two values could be proposed in it',
  'trace.ballot-reused':
    'after a crash, a proposer may not know what it has proposed in a ballot, so it must ' +
    'begin a higher one; if its stable storage tells, write "stable":"all" in the header',
  'trace.ballot-below-first':
    'the first ballot needs no phase 1 because nothing can be accepted in a lower one',
  'trace.ballot-not-higher':
    'a proposer must begin a higher ballot than all that it has used; a lower one is outdated ' +
    'from the start',
  'trace.promise-before-prepare': 'a promise answers a prepare, so it comes after it',
  'trace.promise-not-higher':
    'the ballot of an acceptor never decreases; otherwise an outdated proposer could get a ' +
    'quorum',
  'trace.promise-forgotten':
    'promises are in stable storage: their proposers still rely on them after a crash',
  'trace.promise-hides-accepted':
    'a value that is not reported may have been chosen, and the proposer would propose ' +
    'another one',
  'trace.accepted-forgotten':
    'accepted values are in stable storage: they may have been chosen, and a crash must not ' +
    'undo that',
  'trace.promise-reports-unaccepted':
    'a proposer must propose a reported value, so the server must really have accepted it',
  'trace.propose-without-quorum':
    'only a quorum of promises shows which value may have been chosen in lower ballots, and ' +
    'prevents another choice there',
  'trace.propose-not-highest':
    'if a value was chosen in a lower ballot, it is the value with the highest ballot that a ' +
    'quorum reports; the proposer must keep it',
  'trace.two-values-in-ballot':
    'with two values in one ballot, two quorums could choose different ones',
  'trace.accept-before-propose': 'an acceptance answers a proposal, so it comes after it',
  'trace.accept-below-promise':
    'the server has promised to accept no lower ballot, and a proposer relies on that',
  'trace.accept-below-accepted':
    'the ballot of an acceptor never decreases: the value of the higher ballot may have been ' +
    'chosen, and would be overwritten',
  'trace.chosen-without-quorum':
    'a value is chosen when a quorum has accepted it in the same ballot; acceptances in ' +
    'different ballots do not add up',
  'trace.chosen-differs': 'only one value is chosen in a slot',
  'trace.execute-past-gap':
    'commands are executed in the order of their slots; a command in the gap could change the ' +
    'results of later ones',
  'trace.execute-unchosen': 'before a value is chosen, another one can still be chosen',
  'trace.execute-differs': 'replicas that execute different commands end in different states',
  'trace.executed-twice':
    'a replica that executes a slot twice is in another state than one that executes it once',
  'trace.request-executed-twice':
    'a client that repeats a request, because it got no answer, wants it executed once',
  'trace.request-skipped':
    'only a request that was executed before may be skipped; otherwise it is lost',
  'trace.execution-diverges':
    'all replicas execute the same slots before this one, so all apply the command or all ' +
    'skip it',
  'trace.crashed-acts': 'a crashed server does nothing until it recovers',
  'trace.crashed-twice': 'a server that is down cannot crash',
  'trace.recovered-uncrashed': 'only a crashed server recovers',
  'trace.recovered-ahead': 'a server cannot recover with a later state than before its crash',
  'trace.snapshot-unexecuted':
    'a snapshot after a slot comes from a server that has executed this slot',
  'trace.reconfigured-unchosen':
    'all servers must agree on who votes, so a chosen command in a lower slot says it',
  'trace.reconfigured-late':
    'a slot has one set of voters; otherwise two quorums without a common server could choose ' +
    'different values in it',
  'trace.truncated': 'truncated slots cannot be checked any more',
} as const satisfies Partial<Record<Code, string>>;
