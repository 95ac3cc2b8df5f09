// Test it: sameview refute floodset.ts -n 4 -f 2
//
// FloodSet: every process sends all the values it has seen, and decides the smallest after f + 1
// rounds. Processes are numbered from 0, and rounds from 1. Keep all of a process's data in its
// state.

import type { Algorithm } from 'sameview';

type State = ReadonlySet<number>;
type Message = readonly number[];

export const algorithm: Algorithm<State, Message> = {
  name: 'FloodSet',

  // At least one of f + 1 rounds has no crash. Try f rounds to see a counterexample.
  rounds: (_n, f) => f + 1,

  // The initial state of process p of n. Up to f processes may fail.
  init: (_p, _n, _f, input) => new Set([input]),

  // This round's message to another process, or undefined to send nothing.
  send: (seen, _round, _to) => [...seen],

  // The next state. The inbox has a { from, message } for each message that arrived.
  receive: (seen, _round, inbox) =>
    new Set([...seen, ...inbox.flatMap(({ message }) => message)].sort((a, b) => a - b)),

  // The decision after the last round.
  decide: (seen) => Math.min(...seen),
};
