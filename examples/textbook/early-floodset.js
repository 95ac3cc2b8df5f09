// Early-deciding FloodSet. Each process broadcasts the set W of
// values that it has seen. It decides the smallest as soon as it
// hears from the same processes in two consecutive rounds.
// Agreement is not uniform, because a process may decide a value
// that only it has seen, and then crash.
const earlyFloodset = {
  name: 'early-deciding FloodSet',
  early: true,
  rounds: (_n, f) => f + 1,
  init(p, n, f, input) {
    const others = [...Array(n).keys()].filter((q) => q !== p);
    return { f, W: [input], heard: others, done: false };
  },
  send: ({ W }) => W,
  receive({ f, W, heard }, round, inbox) {
    const received = inbox.flatMap(({ message }) => message);
    const senders = inbox.map(({ from }) => from);
    const isQuiet = senders.join() === heard.join();
    const done = isQuiet || round === f + 1;
    return { f, W: union(W, received), heard: senders, done };
  },
  decide: ({ W, done }) => (done ? Math.min(...W) : undefined),
};

// A set is a sorted array, so that equal sets are equal states.
function union(first, second) {
  return [...new Set([...first, ...second])].sort();
}

export default earlyFloodset;
