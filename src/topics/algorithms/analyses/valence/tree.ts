import type { Execution } from '../../../../kernel/model/execution.js';
import { configurationOf } from './adversary.js';
import { isBivalent, type Prospect, type RoundConfiguration, type ValenceGraph } from './graph.js';

/**
 * One round of the pruned tree of configurations. The next level holds successors of
 * `configurations[followed]`.
 */
export interface ValenceLevel {
  readonly configurations: readonly RoundConfiguration[];
  /** The index of the configuration on the path, or undefined if the path has ended. */
  readonly followed: number | undefined;
}

/** With more initial configurations than this, only α^0 … α^n are shown. */
const MAX_INITIAL = 16;

/**
 * The tree around a path that starts in round 0. Each bivalent configuration on it has one
 * successor for each valence, which shows why it is bivalent. `ends` replaces the last successors.
 */
export function treeAround(
  graph: ValenceGraph,
  initial: readonly Prospect[],
  path: readonly RoundConfiguration[],
  ends?: readonly Execution[],
): readonly ValenceLevel[] {
  const start = path[0]?.execution.inputs.join('');
  const isStart = ({ execution }: RoundConfiguration) => execution.inputs.join('') === start;
  const shown = initial.filter(
    (it) =>
      initial.length <= MAX_INITIAL || isStart(it) || /^1*0*$/.test(it.execution.inputs.join('')),
  );
  const below = path.map((parent, round) => {
    const next = path[round + 1];
    if (ends && !next) return levelOf(ends.map((it) => graph.at(it, round + 1)));
    const all = [...(next ? [next] : []), ...(isBivalent(parent) ? graph.successors(parent) : [])];
    const oneOfEach = new Map(all.toReversed().map((it) => [String(it.valence), it]));
    return levelOf([...oneOfEach.values()].sort(byValence), next);
  });
  return [levelOf(shown, shown.find(isStart)), ...below].filter(
    (it) => it.configurations.length > 0,
  );
}

function levelOf(all: readonly RoundConfiguration[], followed?: RoundConfiguration): ValenceLevel {
  return { configurations: all.map(configurationOf), followed: followed && all.indexOf(followed) };
}

/** Puts a bivalent configuration between the univalent ones. */
function byValence(a: RoundConfiguration, b: RoundConfiguration): number {
  const mean = ({ valence }: RoundConfiguration) =>
    valence.reduce((sum, it) => sum + it, 0) / Math.max(1, valence.length);
  return mean(a) - mean(b);
}
