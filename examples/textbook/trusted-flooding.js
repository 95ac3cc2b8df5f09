// Uniform consensus with general omissions and n > 2f, after an
// idea of Parvedy and Raynal. The processes flood the smallest
// input, but only among those that have never been silent.
// Correct processes always trust each other. So a process that
// is left with fewer than n−f knows that it is faulty, and gives
// up. Any other still hears a correct process, because n−f > f.
const trustedFlooding = {
  name: 'flooding among trusted processes',
  rounds: (_n, f) => f + 1,
  init(p, n, f, input) {
    const others = [...Array(n).keys()].filter((q) => q !== p);
    return { quorum: n - f, value: input, trusted: others };
  },
  send({ value, trusted }, _round, to) {
    return trusted.includes(to) ? value : undefined;
  },
  receive({ quorum, value, trusted }, _round, inbox) {
    const heard = inbox.filter((m) => trusted.includes(m.from));
    const givesUp = 1 + heard.length < quorum;
    if (givesUp) return { quorum, trusted: [] };
    return {
      quorum,
      value: Math.min(value, ...heard.map((m) => m.message)),
      trusted: heard.map((m) => m.from),
    };
  },
  // A process that has given up has no value, and never decides.
  decide: ({ value }) => value,
};

export default trustedFlooding;
