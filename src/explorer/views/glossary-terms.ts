import type { TermGroup } from './glossary.js';

// A page marks these terms in its text, so avoid words that it also uses in another sense.

export const LOWER_BOUND_TERMS: TermGroup = {
  title: 'The lower bound',
  meanings: {
    consensus: "the problem in which all correct processes must agree on some process's input",
    model: 'the number of processes, faulty processes, rounds and values, and the type of failure',
    round: 'a step in which every process sends messages, receives messages and updates its state',
    execution: 'the inputs, together with which processes fail, when and how',
    adversary: 'an imagined opponent who chooses the inputs and the failures',
    crash: 'a failure in which a process stops; its last message may reach only some processes',
    omission: 'a failure in which a process keeps running but fails to send or receive a message',
    'message loss':
      'a model in which no process is faulty, but up to f messages per round are lost',
    Byzantine: 'describes a faulty process that can send arbitrary messages',
    signature:
      'a record with a field `signer`, which only that process can create, but any can copy',
    correct: 'describes a process that does not fail in this execution',
    'view, α|p': "a process's initial state, its computation events and the messages it receives",
    'similar, α ~p β': 'describes two executions in which p is correct and has the same view',
    witness: 'the process p in a link α ~p β',
    link: 'two consecutive executions in a chain',
    'chain, α ≈ β': 'a sequence of executions, each similar to the next',
    'silence, restore': "to drop all of a process's messages from some round on, and to undo that",
    'sketch, gap': 'a chain that leaves out links, and a place where it does',
    statement: 'a chain that stands for all values of its variables',
    instance: 'a statement with one value for each of its variables',
    clause: 'a condition such as "for j < n", which limits those values',
    claim: 'what a chain has to show: the bound, or only that its ends are connected',
    scenario: 'a proof or a command line with its expected result, which CI can replay',
    'α^i': 'the failure-free execution in which exactly the first i processes have input 1',
    'α_j^i': "α^i without p_i's round-1 messages to the j highest-numbered other processes",
    'β_j^i': "α_j^i with 1 as p_i's input",
    bound: 'the theorem that no algorithm solves consensus in a given model',
    agreement: 'the property that no two correct processes decide different values',
    'uniform agreement': 'agreement that also covers processes that fail after deciding',
    validity: 'the rule for which decisions the inputs allow, such as 0 if all inputs are 0',
    termination: 'the property that every correct process decides by the last round',
    'tipping point': "the link at which an algorithm's decision changes along a chain",
    counterexample: 'an execution in which an algorithm violates a property',
    lemma: 'a named part of a proof, checked once and used many times',
    'k-set agreement': 'consensus in which up to k different values may be decided',
    'similarity graph': 'the graph of all executions in a model, with an edge between similar ones',
    facet: 'a class of executions in which the correct processes have the same views',
    shard: 'a part of a long chain that is checked separately',
  },
};

export const RECOVERY_TERMS: TermGroup = {
  title: 'Rollback-recovery',
  meanings: {
    run: 'the sequence of events at each process',
    checkpoint: 'a saved state that a process can roll back to',
    orphan: 'a message whose send has been rolled back but whose receipt has not',
    'domino effect':
      'a cascade of rollbacks past useless checkpoints, which takes a process back to its start',
    'recovery line': 'the latest consistent set of checkpoints and current states',
    cut: 'one state for each process',
    consistent: 'describes a cut with no orphans',
    'in transit': 'sent before a cut and received after it, and so lost unless it is logged',
    'zigzag path':
      'a path of messages between checkpoints; each may be sent before the previous one arrives',
    'useless checkpoint':
      'a checkpoint that belongs to no consistent cut, because it is on a zigzag cycle',
  },
};

export const REPLICATION_TERMS: TermGroup = {
  title: 'State machine replication',
  meanings: {
    slot: 'a position in the command sequence, with its own consensus instance',
    ballot: 'a numbered attempt by one proposer to get values chosen',
    'leader, λ': 'the distinguished proposer for all slots',
    'phase 1':
      'the leader asks the acceptors to promise its ballot and report what they have accepted',
    'phase 2': 'the leader asks the acceptors to accept a value for a slot',
    promise: "an acceptor's commitment to reject lower ballots",
    chosen: 'accepted by a quorum in the same ballot',
    quorum:
      'enough acceptors for a phase, by default a majority; those of phases 1 and 2 intersect',
    'no-op': 'a command that does nothing, used to fill an empty slot below a used one',
    story: 'a cluster, its initial state and a sequence of events',
    trace: "a real system's log, which is checked against the rules of Multi-Paxos or Raft",
  },
};
