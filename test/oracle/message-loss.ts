import type { Execution } from '../../src/kernel/model/execution.js';
import type { Model } from '../../src/kernel/model/model.js';
import type { Step } from './judge.js';

/* Message loss straight from the definitions: a view is a text that holds all views before it. */

/** What a chain proves, or its first wrong execution or link. */
export function judgeLosses(model: Model, steps: readonly Step[]): string {
  let before: readonly string[] = [];
  for (const [i, { execution, witness }] of steps.entries()) {
    if (!isExecution(model, execution)) return `execution ${i}`;
    const views = viewsOf(model, execution);
    const isLinked = views.some((view, p) => view === before[p] && p === (witness ?? p));
    if (i === 0 ? witness !== undefined : !isLinked) return `link ${i}`;
    before = views;
  }
  const isEnd = ({ execution: { inputs, omissions = [] } }: Step, value: number): boolean =>
    omissions.length === 0 && inputs.every((it) => it === value);
  return isEnd(steps[0]!, 0) && isEnd(steps.at(-1)!, 1) ? 'bound' : 'similar';
}

function isExecution({ n, f, rounds }: Model, execution: Execution): boolean {
  const { inputs, crashes, omissions = [] } = execution;
  const isProcess = (p: number): boolean => p >= 0 && p < n;
  const isSet = (all: readonly unknown[]): boolean => new Set(all).size === all.length;
  return (
    inputs.length === n &&
    inputs.every((it) => it === 0 || it === 1) &&
    crashes.length === 0 &&
    isSet(omissions.map((it) => `${it.process} ${it.round}`)) &&
    omissions.every(
      ({ process, round, kind, peers }) =>
        kind === 'network' &&
        round >= 1 &&
        round <= rounds &&
        [process, ...peers].every(isProcess) &&
        isSet([process, ...peers]) &&
        lostIn(execution, round).length <= f,
    )
  );
}

function lostIn({ omissions = [] }: Execution, round: number): readonly string[] {
  return omissions.flatMap((it) =>
    it.round === round ? it.peers.map((q) => `${it.process}>${q}`) : [],
  );
}

function viewsOf({ rounds }: Model, execution: Execution): readonly string[] {
  let views = execution.inputs.map((input, p) => `${p}=${input}`);
  for (let round = 1; round <= rounds; round++) views = after(views, lostIn(execution, round));
  return views;
}

function after(views: readonly string[], lost: readonly string[]): string[] {
  return views.map(
    (_, to) => `${to}(${views.map((it, from) => (lost.includes(`${from}>${to}`) ? '' : it))})`,
  );
}

/** The figures of the similarity graph, from a list of all executions. */
export function searchLosses(model: Model) {
  const { n } = model;
  const all = everyOutcome(model);
  // The places of each view in `all`, as a linked list. A view that was followed is taken out.
  const last = new Map<number, number>();
  const previous = all.map((view, place) => {
    const before = last.get(view) ?? -1;
    last.set(view, place);
    return before;
  });
  const [facets, views] = [all.length / n, last.size];
  const distances = new Int32Array(facets).fill(-1);
  const spread = (start: number): readonly number[] => {
    const queue = [start];
    distances[start] = 0;
    for (const i of queue)
      for (const view of all.subarray(i * n, (i + 1) * n)) {
        for (let place = last.get(view) ?? -1; place >= 0; place = previous[place]!) {
          const next = Math.floor(place / n);
          if (distances[next]! >= 0) continue;
          distances[next] = distances[i]! + 1;
          queue.push(next);
        }
        last.delete(view);
      }
    return queue;
  };
  const reached = spread(0);
  const toOnes = distances[facets - facets / 2 ** n]!;
  const own = { facets: BigInt(reached.length), views: BigInt(views - last.size) };
  let components = 1n;
  for (let i = distances.indexOf(-1); i >= 0; i = distances.indexOf(-1, i)) {
    spread(i);
    components++;
  }
  const [shortest, eccentricity] = [toOnes < 0 ? undefined : toOnes, distances[reached.at(-1)!]];
  return { facets: BigInt(facets), views: BigInt(views), components, own, shortest, eccentricity };
}

/** n numbered views for every execution, by its inputs; the one that loses nothing comes first. */
function everyOutcome({ n, f, rounds }: Model): Int32Array {
  const processes = [...new Array(n).keys()];
  const messages = processes.flatMap((from) =>
    processes.flatMap((to) => (from === to ? [] : { from, to })),
  );
  // For each way to lose messages, and each receiver: the senders that it misses, as bits.
  const missed = Array.from({ length: 2 ** messages.length }, (_, set) =>
    messages.filter((_, i) => (set >> i) & 1),
  )
    .filter((lost) => lost.length <= f)
    .flatMap((lost) =>
      processes.map((p) => lost.reduce((set, it) => set + (it.to === p ? 2 ** it.from : 0), 0)),
    );
  const numbers = new Map<string, number>();
  const numberOf = (view: string) => numbers.get(view) ?? numbers.set(view, numbers.size).size - 1;
  let all = new Int32Array(n * 2 ** n).map((_, i) =>
    numberOf(`${i % n}=${(Math.floor(i / n) >> (i % n)) & 1}`),
  );
  for (let round = 1; round <= rounds; round++) {
    const next = new Int32Array((all.length / n) * missed.length);
    for (let i = 0; i < all.length / n; i++) {
      const views = [...all.subarray(i * n, (i + 1) * n)];
      const known: number[] = [];
      for (const [k, set] of missed.entries()) {
        const p = k % n;
        known[set * n + p] ??= numberOf(
          `${p}(${views.map((it, q) => ((set >> q) & 1 ? '' : it))})`,
        );
        next[i * missed.length + k] = known[set * n + p]!;
      }
    }
    all = next;
  }
  return all;
}
