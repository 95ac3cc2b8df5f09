// Atomic commit with crashes, where 1 means commit. Round 1
// collects the votes. Then the processes flood the news that all
// n votes were yes. Some round has no crash, or leaves only one
// process running. After that round, all know the same.
const commitBit = {
  name: 'commit bit',
  rounds: (n, f) => Math.min(f + 1, n - 1),
  init: (_p, n, _f, vote) => ({ n, commit: vote }),
  send: ({ commit }) => commit,
  receive({ n, commit }, round, inbox) {
    const all = [commit, ...inbox.map(({ message }) => message)];
    const yes = all.filter((vote) => vote === 1).length;
    const needed = round === 1 ? n : 1;
    return { n, commit: yes >= needed ? 1 : 0 };
  },
  decide: ({ commit }) => commit,
};

export default commitBit;
