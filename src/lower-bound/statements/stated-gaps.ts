import type { UnionFind } from '../../collections/union-find.js';
import type { Work } from '../../work.js';
import { length } from '../chain/derivation.js';
import type { Connector } from '../connect/connector.js';
import { explainNoChain } from '../connect/explain.js';
import type { FaultList } from '../faults/faults.js';
import type { Leap } from '../read/result.js';
import type { StatedGraph } from './stated-graph.js';
import type { StatedClaim } from './stated-links.js';

/*
 * The ≈ of a file's statements. One whose ends the stated links connect is established. Every other
 * one is decided, and the true ones may be needed as gaps.
 */

export interface DecidedClaims {
  /** The claims that hold but are not established. */
  readonly open: readonly StatedClaim[];
  readonly undecided: readonly StatedClaim[];
  /** The nodes that the links and all these claims connect. */
  readonly components: UnionFind;
}

/** Adds the false claims to `faults`, and stops at the first one unless `all` is set. */
export function* decideClaims(
  claims: readonly StatedClaim[],
  graph: StatedGraph,
  { connector, faults, all }: { connector: Connector; faults: FaultList; all: boolean },
): Work<DecidedClaims> {
  const linked = graph.components();
  const components = graph.components();
  const open: StatedClaim[] = [];
  const undecided: StatedClaim[] = [];
  const pending = claims.filter(({ from, to }) => linked.find(from) !== linked.find(to));
  for (const [i, claim] of pending.toSorted((a, b) => a.index - b.index).entries()) {
    const { from, to, source, target, leap, index } = claim;
    yield i / pending.length;
    // What follows from true claims is true.
    const found =
      components.find(from) === components.find(to)
        ? undefined
        : yield* connector.connect(source.execution, target.execution);
    if (found === undefined || found.kind === 'connected') {
      components.union(from, to);
      open.push(claim);
    } else if (found.kind === 'undecided') undecided.push(claim);
    else {
      const names = {
        ends: [source.described, target.described],
        first: source.definitions.first,
      } as const;
      const explanation = explainNoChain(found, connector.model, names);
      const fault = { ...explanation, code: 'chain.not-connected', path: [] } as const;
      faults.add({ kind: 'demand', at: leap.at, fault }, index);
      if (!all) break;
    }
  }
  const needed = undecided.filter(({ from, to }) => components.find(from) !== components.find(to));
  for (const { from, to } of needed) components.union(from, to);
  return { open, undecided: needed, components };
}

/**
 * Adds the gaps to the graph. A claim is one unless it follows from the links and from shorter
 * claims, so the gaps are the lemmas that are missing, and not the theorem that rests on them.
 */
export function* addGaps(
  { open, undecided }: DecidedClaims,
  graph: StatedGraph,
  connector: Connector,
): Work<void> {
  const measured = [];
  const unmeasured = [...undecided];
  for (const [i, claim] of open.entries()) {
    yield i / open.length;
    const found = yield* connector.connect(claim.source.execution, claim.target.execution);
    if (found.kind !== 'connected') unmeasured.push(claim);
    else measured.push({ ...claim, length: length(found.chain.derivation) });
  }
  measured.sort((a, b) => Number(a.length - b.length) || b.leap.at.line - a.leap.at.line);
  const components = graph.components();
  for (const gap of measured) {
    if (components.find(gap.from) === components.find(gap.to)) continue;
    components.union(gap.from, gap.to);
    graph.join({ ...gap, kind: 'gap', leap: leapOf(gap) });
  }
  for (const claim of unmeasured) graph.join({ ...claim, kind: 'undecided', leap: leapOf(claim) });
}

/** A gap stays one even if a single link would fill it, because its author did not state that. */
function leapOf({ leap, source, target }: StatedClaim): Leap {
  const names = [source.name ?? leap.ends[0], target.name ?? leap.ends[1]] as const;
  return { ...leap, names, isStatement: true };
}
