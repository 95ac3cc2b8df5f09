// With up to f ≤ n−2 lost messages per round, the processes
// flood p0's input, and decide it. Once k processes know it, it
// takes k lost messages to hide it from one other process. So
// after the next round, all but at most ⌊f/k⌋ know it.
const followP0 = {
  name: 'follow p0',
  supportsSize: (n, f) => n === 1 || f <= n - 2 || 'f ≤ n−2',
  rounds(n, f) {
    let rounds = 0;
    for (let k = 1; k < n; k = n - Math.floor(f / k)) rounds++;
    return rounds;
  },
  init: (p, _n, _f, input) => (p === 0 ? input : 'unknown'),
  send: (value) => (value === 'unknown' ? undefined : value),
  receive: (value, _round, inbox) => inbox[0]?.message ?? value,
  decide: (value) => (value === 'unknown' ? undefined : value),
};

export default followP0;
