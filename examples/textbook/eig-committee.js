// Exponential information gathering for Byzantine consensus.
// Only a committee of 3f+1 processes sends. The others listen.
// A node of the tree is a path x of distinct processes, and
// val[[0, 2]] is what p2 said that p0's input was. Each round
// adds a level. Then majorities are taken from the leaves up.
const eigCommittee = {
  name: 'EIG with a committee',
  rounds: (_n, f) => f + 1,
  init(p, processes, f, input) {
    const n = Math.min(processes, 3 * f + 1);
    const val = { '': p < n && input === 1 ? 1 : 0 };
    return { p, n, depth: Math.min(f + 1, n), level: 0, val };
  },
  send(state) {
    if (state.p >= state.n) return undefined;
    if (state.level === state.depth) return undefined;
    const paths = relayed(newest(state), state.p);
    return paths.map((x) => state.val[x]);
  },
  receive(state, _round, inbox) {
    if (state.level === state.depth) return state;
    const paths = newest(state);
    const val = {};
    for (let q = 0; q < state.n; q++) {
      const list = inbox.find(({ from }) => from === q)?.message;
      for (const [i, x] of relayed(paths, q).entries()) {
        // A missing or malformed value counts as 0.
        const v = Array.isArray(list) && list[i] === 1 ? 1 : 0;
        val[[...x, q]] = q === state.p ? state.val[x] : v;
      }
    }
    return { ...state, level: state.level + 1, val };
  },
  decide: (state) => newval(state, []),
  supportsSize(n, f) {
    const size = leaves(Math.min(n, 3 * f + 1), f + 1);
    return size <= 200_000 || 'a tree of at most 200,000 leaves';
  },
};

// A leaf keeps its value. Any other node takes the majority.
function newval(state, x) {
  if (x.length === state.level) return state.val[x];
  const below = children(x, state.n);
  return majority(below.map((child) => newval(state, child)));
}

// The paths of the tree's newest level.
function newest({ n, level }) {
  let paths = [[]];
  for (let k = 0; k < level; k++) {
    paths = paths.flatMap((x) => children(x, n));
  }
  return paths;
}

// Process q relays the values of the paths that it is not on.
function relayed(paths, q) {
  return paths.filter((x) => !x.includes(q));
}

function children(path, n) {
  const longer = [];
  for (let q = 0; q < n; q++) {
    if (!path.includes(q)) longer.push([...path, q]);
  }
  return longer;
}

function leaves(n, depth) {
  return n > 0 && depth > 0 ? n * leaves(n - 1, depth - 1) : 1;
}

// A tie counts as 0.
function majority(values) {
  const ones = values.filter((value) => value === 1).length;
  return ones > values.length / 2 ? 1 : 0;
}

export default eigCommittee;
