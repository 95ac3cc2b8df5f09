// OM(f) by Lamport, Shostak and Pease (1982), for n > 3f. The
// commander p0 sends its order, and the lieutenants relay what
// they hear. orders[[0, 2]] is what p2 said that p0 had ordered.
// Each lieutenant takes majorities from the longest paths up.
const oralMessages = {
  name: 'oral messages',
  rounds: (_n, f) => f + 1,
  init(p, n, f, input) {
    const orders = p === 0 ? { '': input === 1 ? 1 : 0 } : {};
    return { p, n, f, orders };
  },
  send(state, round, to) {
    const paths = relayed(state, state.p, to, round);
    if (paths.length === 0) return undefined;
    return paths.map((path) => state.orders[path]);
  },
  receive(state, round, inbox) {
    const orders = { ...state.orders };
    for (let q = 0; q < state.n; q++) {
      const list = inbox.find(({ from }) => from === q)?.message;
      const paths = relayed(state, q, state.p, round);
      for (const [i, path] of paths.entries()) {
        // A missing or malformed order counts as 0.
        const isOne = Array.isArray(list) && list[i] === 1;
        orders[[...path, q]] = isOne ? 1 : 0;
      }
    }
    return { ...state, orders };
  },
  decide(state) {
    return state.p === 0 ? state.orders[''] : obeyed(state, [0]);
  },
  supportsSize(n, f) {
    const size = leaves(n - 2, f);
    return size <= 200_000 || 'a tree of at most 200,000 leaves';
  },
};

// The majority of an order and the others' reports about it.
function obeyed(state, path) {
  const reports = children(path, state.n)
    .filter((child) => child in state.orders)
    .map((child) => obeyed(state, child));
  return majority([state.orders[path], ...reports]);
}

// The paths whose orders one process passes on to another.
function relayed({ n, f }, from, to, round) {
  if (from === to || round > f + 1) return [];
  if (round === 1) return from === 0 ? [[]] : [];
  let paths = [[0]];
  for (let k = 2; k < round; k++) {
    paths = paths.flatMap((path) => children(path, n));
  }
  const isNew = (x) => !x.includes(from) && !x.includes(to);
  return paths.filter(isNew);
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

export default oralMessages;
