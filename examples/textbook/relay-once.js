// A process relays a 0 once, in the round after it learns of it,
// and decides 0 if it has seen one. A 0 that first arrives in
// round f+1 has passed through f+1 processes. One of them is
// correct, and has told every correct process.
const relayOnce = {
  name: 'relay once',
  rounds: (n, f) => Math.min(f + 1, n - 1),
  init: (_p, _n, _f, input) => (input === 0 ? 'new 0' : 'no 0'),
  send: (state) => (state === 'new 0' ? 0 : undefined),
  receive(state, _round, inbox) {
    if (state !== 'no 0') return 'relayed 0';
    return inbox.length > 0 ? 'new 0' : 'no 0';
  },
  decide: (state) => (state === 'no 0' ? 1 : 0),
  forProblem({ validity }) {
    return validity === 'sender' ? { init: initBroadcast } : {};
  },
};

// In a broadcast, only the input of the sender p0 counts.
function initBroadcast(p, _n, _f, input) {
  return p === 0 && input === 0 ? 'new 0' : 'no 0';
}

export default relayOnce;
