// Early deciding with crashes. The processes flood a value. A
// round is quiet for a process if it hears as many others as in
// the round before. It then knows all that any running process
// knows, and decides. With e crashes, that happens by round e+1.
// Agreement is not uniform, because it may crash right after.
const earlyCount = {
  name: 'early deciding by counting',
  early: true,
  rounds: (n, f) => Math.min(f + 1, n - 1),
  init: (p, n, f, input) => start(p, n, f, input),
  send: ({ value }) => value,
  receive(state, round, inbox) {
    const value = nextValue(state, round, inbox);
    const isQuiet = inbox.length === state.heard;
    const done = state.done || isQuiet || round > state.f;
    if (done) return { ...state, value, heard: null, done };
    return { ...state, value, heard: inbox.length };
  },
  decide({ value, heard, done }) {
    // A process that hears no other is the only correct one.
    return done || heard === 0 ? value : undefined;
  },
  forProblem: ({ validity }) => ({
    init: (p, n, f, input) => start(p, n, f, input, validity),
  }),
};

function start(p, n, f, input, validity) {
  // In a broadcast, only the sender p0 can bring in a 0.
  const value = validity === 'sender' && p > 0 ? 1 : input;
  const isCommit = validity === 'commit';
  return { n, f, isCommit, value, heard: n - 1, done: false };
}

function nextValue({ n, isCommit, value }, round, inbox) {
  const values = [value, ...inbox.map(({ message }) => message)];
  if (!isCommit) return Math.min(...values);
  // In atomic commit, 1 means "I know that all n votes are yes".
  if (round > 1) return Math.max(...values);
  return values.length === n ? Math.min(...values) : 0;
}

export default earlyCount;
