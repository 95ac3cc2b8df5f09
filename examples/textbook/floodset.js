// FloodSet (Lynch, Distributed Algorithms, section 6.2.1).
// Each process broadcasts the set W of values that it has seen.
// One of f+1 rounds has no crash, and after that round all
// processes have the same W. They decide its smallest value.
const floodset = {
  name: 'FloodSet',
  rounds: (_n, f) => f + 1,
  init: (_p, _n, _f, input) => [input],
  send: (W) => W,
  receive(W, _round, inbox) {
    const received = inbox.flatMap(({ message }) => message);
    return union(W, received);
  },
  decide: (W) => Math.min(...W),
};

// A set is a sorted array, so that equal sets are equal states.
function union(first, second) {
  return [...new Set([...first, ...second])].sort();
}

export default floodset;
