// Uniform early deciding with crashes. The processes flood a
// value. A round is quiet for a process if it hears as many
// others as in the round before. It passes its value on for one
// more round before it decides, so that the decision survives
// its crash. With e crashes, that happens by round e+2.
const uniformEarly = {
  name: 'uniform early deciding',
  early: true,
  rounds: (n, f) => Math.min(f + 1, n - 1),
  init: (p, n, f, input) => start(p, n, f, input),
  send: ({ value }) => value,
  receive(state, round, inbox) {
    const value = nextValue(state, round, inbox);
    const isQuiet = inbox.length === state.heard;
    // A process stops counting after a quiet round.
    const wasQuiet = state.heard === null;
    // If at most one more process can crash, it need not wait.
    const crashes = state.n - 1 - inbox.length;
    const isSafe = isQuiet && crashes >= state.f - 1;
    const done = wasQuiet || isSafe || round > state.f;
    const heard = done || isQuiet ? null : inbox.length;
    return { ...state, value, heard, done };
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

export default uniformEarly;
