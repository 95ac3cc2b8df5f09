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

function after(views: readonly unknown[], lost: readonly string[]): string[] {
  return views.map(
    (_, to) => `${to}(${views.map((it, from) => (lost.includes(`${from}>${to}`) ? '' : it))})`,
  );
}

/** The figures of the similarity graph, from a list of all executions. */
export function searchLosses(model: Model) {
  const all = everyOutcome(model);
  const having = new Map<number, number[]>();
  for (const [i, views] of all.entries())
    for (const view of views) having.get(view)?.push(i) ?? having.set(view, [i]);
  const views = having.size;
  const distances = new Map<number, number>();
  const spread = (start: number): void => {
    const queue = [start];
    distances.set(start, 0);
    for (const i of queue)
      for (const view of all[i]!) {
        for (const next of having.get(view)?.filter((it) => !distances.has(it)) ?? []) {
          distances.set(next, distances.get(i)! + 1);
          queue.push(next);
        }
        having.delete(view);
      }
  };
  spread(0);
  const shortest = distances.get(all.length - all.length / 2 ** model.n);
  const eccentricity = [...distances.values()].at(-1);
  const own = { facets: BigInt(distances.size), views: BigInt(views - having.size) };
  let components = 1n;
  for (const i of all.keys()) {
    if (distances.has(i)) continue;
    spread(i);
    components++;
  }
  return {
    facets: BigInt(all.length),
    views: BigInt(views),
    components,
    own,
    shortest,
    eccentricity,
  };
}

/** The numbered views of every execution, by its inputs; the one that loses nothing comes first. */
function everyOutcome({ n, f, rounds }: Model): readonly (readonly number[])[] {
  const processes = [...new Array(n).keys()];
  const messages = processes.flatMap((p) => processes.flatMap((q) => (p === q ? [] : `${p}>${q}`)));
  const losses = Array.from({ length: 2 ** messages.length }, (_, set) =>
    messages.filter((_, i) => (set >> i) & 1),
  ).filter((lost) => lost.length <= f);
  const numbers = new Map<string, number>();
  const numberOf = (view: string) => numbers.get(view) ?? numbers.set(view, numbers.size).size - 1;
  let all = Array.from({ length: 2 ** n }, (_, ones) =>
    processes.map((p) => numberOf(`${p}=${(ones >> p) & 1}`)),
  );
  for (let round = 1; round <= rounds; round++)
    all = all.flatMap((views) => losses.map((lost) => after(views, lost).map(numberOf)));
  return all;
}
