/* FloodSet with an honest mistake: the set in which a process begins is the same for all of them. */
const empty = new Set();

export const algorithm = {
  name: 'shared default',
  rounds: (_n, f) => f + 1,
  init: (_p, _n, _f, input) => empty.add(input),
  send: (known) => [...known],
  receive: (known, _round, inbox) => {
    for (const { message } of inbox) for (const value of message) known.add(value);
    return known;
  },
  decide: (known) => Math.min(...known),
};
