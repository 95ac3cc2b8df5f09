import type { Algorithm } from '../../algorithm.js';
import { type Display, setDisplay } from '../../display.js';

/**
 * `leaves` has one digit for each path of `depth` distinct processes, in lexicographic order. The
 * digit for the path (0, 2) is what p2 said that p0's input was.
 */
interface State {
  readonly p: number;
  readonly n: number;
  readonly f: number;
  readonly depth: number;
  readonly leaves: string;
}

const MAX_LEAVES = 200_000;

/**
 * Exponential information gathering for binary consensus with n > 3f and Byzantine failures. In
 * each round a process relays the values of all paths that it is not on, as a list. After f+1
 * rounds it takes majorities from the leaves up. Ties and missing or malformed values count as 0.
 */
export const eigMajority: Algorithm<State, unknown> = {
  name: 'EIG with majorities',
  rounds: (_n, f) => f + 1,
  supportsSize(n, f) {
    let leaves = 1;
    for (let depth = 0; depth <= f && depth < n; depth++) leaves *= n - depth;
    return leaves <= MAX_LEAVES || 'a tree of at most 200,000 leaves';
  },
  init: (p, n, f, input) => ({ p, n, f, depth: 0, leaves: input === 1 ? '1' : '0' }),
  send(state) {
    if (isComplete(state)) return undefined;
    const values: number[] = [];
    forEachPath(state, (leaf, isOnPath) => {
      if (!isOnPath[state.p]) values.push(Number(leaf));
    });
    return values;
  },
  receive(state, _round, inbox) {
    if (isComplete(state)) return state;
    const lists: unknown[][] = [];
    for (const { from, message } of inbox) if (Array.isArray(message)) lists[from] = message;
    const read: number[] = new Array(state.n).fill(0);
    let leaves = '';
    forEachPath(state, (leaf, isOnPath) => {
      for (let q = 0; q < state.n; q++) {
        if (isOnPath[q]) continue;
        if (q === state.p) leaves += leaf;
        else leaves += lists[q]?.[read[q]!++] === 1 ? '1' : '0';
      }
    });
    return { ...state, depth: state.depth + 1, leaves };
  },
  decide({ n, depth, leaves }) {
    let next = 0;
    const resolve = (level: number): number => {
      if (level === depth) return Number(leaves[next++]);
      let ones = 0;
      for (let child = level; child < n; child++) ones += resolve(level + 1);
      return 2 * ones > n - level ? 1 : 0;
    };
    return resolve(0);
  },
};

export const TREE_DISPLAY: Display<State> = {
  state: ({ leaves }) => `leaves [${[...leaves].join(', ')}]`,
};

setDisplay(eigMajority, TREE_DISPLAY);

function isComplete({ n, f, depth }: State): boolean {
  return depth > f || depth === n;
}

function forEachPath(
  { n, depth, leaves }: State,
  visit: (leaf: string, isOnPath: readonly boolean[]) => void,
): void {
  const isOnPath: boolean[] = new Array(n).fill(false);
  let next = 0;
  const extend = (length: number): void => {
    if (length === depth) visit(leaves[next++]!, isOnPath);
    else
      for (let q = 0; q < n; q++) {
        if (isOnPath[q]) continue;
        isOnPath[q] = true;
        extend(length + 1);
        isOnPath[q] = false;
      }
  };
  extend(0);
}
