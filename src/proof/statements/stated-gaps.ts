import { length } from '../../similarity/chain/derivation.js';
import type { Connector } from '../../similarity/connect/connector.js';
import { explainNoChain } from '../../similarity/connect/explain.js';
import type { WrittenGap } from '../../similarity/connect/written-gap.js';
import type { UnionFind } from '../../support/collections/union-find.js';
import type { Work } from '../../support/work.js';
import type { FaultList } from '../faults/faults.js';
import type { StatedGraph } from './stated-graph.js';
import type { StatedGap } from './stated-links.js';

/*
 * The ≈ of a file's statements. One whose ends the stated links connect is established. Every other
 * one is decided, and the true ones may be needed as gaps.
 */

export interface DecidedStatedGaps {
  /** The instances that hold but are not established. */
  readonly open: readonly StatedGap[];
  readonly undecided: readonly StatedGap[];
  /** The nodes that the links and all these instances connect. */
  readonly components: UnionFind;
}

/** Adds the false instances to `faults`, and stops at the first one unless `all` is set. */
export function* decideStatedGaps(
  gaps: readonly StatedGap[],
  graph: StatedGraph,
  { connector, faults, all }: { connector: Connector; faults: FaultList; all: boolean },
): Work<DecidedStatedGaps> {
  const linked = graph.components();
  const components = graph.components();
  const open: StatedGap[] = [];
  const undecided: StatedGap[] = [];
  const pending = gaps.filter(({ from, to }) => linked.find(from) !== linked.find(to));
  for (const [i, stated] of pending.toSorted((a, b) => a.index - b.index).entries()) {
    const { from, to, source, target, gap, index } = stated;
    yield i / pending.length;
    // What follows from true statements is true.
    const found =
      components.find(from) === components.find(to)
        ? undefined
        : yield* connector.connect(source.execution, target.execution);
    if (found === undefined || found.kind === 'connected') {
      components.union(from, to);
      open.push(stated);
    } else if (found.kind === 'undecided') undecided.push(stated);
    else {
      const names = {
        ends: [source.described, target.described],
        first: source.definitions.first,
      } as const;
      const explanation = explainNoChain(found, connector.model, names);
      const fault = { ...explanation, code: 'chain.not-connected', path: [] } as const;
      const executions = [source.execution, target.execution] as const;
      const ends = { executions, names: [source.name, target.name] };
      faults.add({ kind: 'demand', at: gap.at, fault, gap: ends }, index);
      if (!all) break;
    }
  }
  const needed = undecided.filter(({ from, to }) => components.find(from) !== components.find(to));
  for (const { from, to } of needed) components.union(from, to);
  return { open, undecided: needed, components };
}

/**
 * Adds the gaps to the graph. A ≈ is one unless it follows from the links and from shorter
 * ones, so the gaps are the lemmas that are missing, and not the theorem that rests on them.
 */
export function* addGaps(
  { open, undecided }: DecidedStatedGaps,
  graph: StatedGraph,
  connector: Connector,
): Work<void> {
  const measured = [];
  const unmeasured = [...undecided];
  for (const [i, stated] of open.entries()) {
    yield i / open.length;
    const found = yield* connector.connect(stated.source.execution, stated.target.execution);
    if (found.kind !== 'connected') unmeasured.push(stated);
    else measured.push({ ...stated, length: length(found.chain.derivation) });
  }
  measured.sort((a, b) => Number(a.length - b.length) || b.gap.at.line - a.gap.at.line);
  const components = graph.components();
  for (const stated of measured) {
    if (components.find(stated.from) === components.find(stated.to)) continue;
    components.union(stated.from, stated.to);
    graph.join({ ...stated, kind: 'gap', gap: gapOf(stated) });
  }
  for (const stated of unmeasured) graph.join({ ...stated, kind: 'undecided', gap: gapOf(stated) });
}

/** A gap stays one even if a single link would fill it, because its author did not state that. */
function gapOf({ gap, source, target }: StatedGap): WrittenGap {
  const names = [source.name ?? gap.ends[0], target.name ?? gap.ends[1]] as const;
  return { ...gap, names, isStatement: true };
}
