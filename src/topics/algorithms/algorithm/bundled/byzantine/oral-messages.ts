import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';

/** A path starts at p0 and has distinct processes. */
type Path = readonly number[];

interface State {
  readonly p: number;
  readonly n: number;
  readonly f: number;
  /** By path: the order for "0,2" is what p2 said that p0 had ordered. */
  readonly orders: Readonly<Record<string, Value>>;
}

const MAX_PATHS = 100_000;

/**
 * Broadcast of 0 or 1 from the commander p0 with n > 3f and Byzantine failures: OM(f) by Lamport,
 * Shostak and Pease (1982). In round k, each lieutenant relays the orders that reached it along the
 * paths of k−1 processes, as a list. It then takes majorities from the longest paths up. Ties and
 * missing or malformed orders count as 0.
 */
export const oralMessages: Algorithm<State, unknown> = {
  name: 'oral messages',
  rounds: (_n, f) => f + 1,
  supportsSize(n, f) {
    let paths = 1;
    for (let length = 1; length <= f && length < n - 1; length++) paths *= n - 1 - length;
    return paths <= MAX_PATHS || 'at most 100,000 paths per process';
  },
  init: (p, n, f, input) => ({ p, n, f, orders: p === 0 ? { '': input === 1 ? 1 : 0 } : {} }),
  send(state, round, to) {
    const orders = pathsTo(state, state.p, to, round).map(
      (it) => state.orders[`${it.slice(0, -1)}`],
    );
    return orders.length > 0 ? orders : undefined;
  },
  receive(state, round, inbox) {
    const orders = { ...state.orders };
    for (let from = 0; from < state.n; from++) {
      const message = inbox.find((it) => it.from === from)?.message;
      for (const [i, path] of pathsTo(state, from, state.p, round).entries())
        orders[`${path}`] = Array.isArray(message) && message[i] === 1 ? 1 : 0;
    }
    return { ...state, orders };
  },
  decide: (state) => (state.p === 0 ? state.orders[''] : resolveValue(state, [0])),
};

setDisplay(oralMessages, { state: ({ orders }) => `orders [${Object.values(orders).join(', ')}]` });

/** The paths along which `from` relays an order to `to` in a round. They all end in `from`. */
function pathsTo({ n, f }: State, from: number, to: number, round: number): readonly Path[] {
  if (to === 0 || to === from || round > f + 1 || (from === 0) !== (round === 1)) return [];
  if (round === 1) return [[0]];
  let paths: readonly Path[] = [[0]];
  for (let length = 2; length < round; length++)
    paths = paths.flatMap((path) =>
      processesNotOn([...path, from, to], n).map((q) => [...path, q]),
    );
  return paths.map((path) => [...path, from]);
}

function resolveValue(state: State, path: Path): Value {
  if (path.length > state.f) return state.orders[`${path}`] ?? 0;
  const longer = processesNotOn([...path, state.p], state.n).map((q) => [...path, q]);
  const relayed = longer
    .filter((it) => `${it}` in state.orders)
    .map((it) => resolveValue(state, it));
  const votes = [state.orders[`${path}`] ?? 0, ...relayed];
  return 2 * votes.filter((it) => it === 1).length > votes.length ? 1 : 0;
}

function processesNotOn(path: Path, n: number): readonly number[] {
  return [...new Array(n).keys()].filter((q) => !path.includes(q));
}
