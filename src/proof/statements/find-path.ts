import { briefExecution } from '../../model/notation/notation.js';
import type { Connector } from '../../similarity/connect/connector.js';
import type { UnionFind } from '../../support/collections/union-find.js';
import type { Reading } from '../../support/input/reading.js';
import type { Work } from '../../support/work.js';
import type { ChainRequirements, RequirementFault } from '../requirements/requirements.js';
import { type EndNodes, endsToTry, milestone } from './chain-ends.js';
import type { FileInstances } from './file-instances.js';
import { executionAt } from './instances.js';
import { pathSteps } from './path-steps.js';
import type { StatedChain } from './stated-chain.js';
import { addGaps, type DecidedStatedGaps, decideStatedGaps } from './stated-gaps.js';
import type { EdgeKind, StatedEdge, StatedGraph, StatedPath } from './stated-graph.js';
import type { StatedLinks } from './stated-links.js';
import { placeOf } from './statement.js';

export interface PathRequest {
  /** It has the model in which links are checked. */
  readonly connector: Connector;
  readonly reading: Reading;
  readonly requirements: ChainRequirements;
  /** Whether to look for all false statements, and not only the first. */
  readonly all: boolean;
  readonly allowsGaps: boolean;
}

export interface PathChain extends StatedChain {
  /** Whether the ends are only those of the last statement, for want of better ones. */
  readonly hasArbitraryEnds: boolean;
  /** What is known about all statements, such as "every statement holds". */
  readonly summary: string;
  /** Records the notes that apply if this is the file's chain. */
  readonly addNotes: () => void;
}

/** Whether the stated links alone connect the required ends, or ends that prove the bound. */
export function linksSuffice({ graph, model }: StatedLinks, required: ChainRequirements): boolean {
  return areConnected(endsToTry(graph, model, required, undefined)[0]!, graph.components());
}

/**
 * Decides the gaps, and finds the path with the fewest links between the best ends. If a gap is
 * false or there is no path, it adds that to the faults of `stated` instead.
 */
export function* findPath(
  { lists, text: { definitions } }: FileInstances,
  stated: StatedLinks,
  request: PathRequest,
): Work<PathChain | undefined> {
  const { connector, reading, all, requirements } = request;
  const { graph, faults, model } = stated;
  if (!all && !faults.isEmpty) return undefined;
  const gaps = yield* decideStatedGaps(stated.gaps, graph, { connector, faults, all });
  if (!faults.isEmpty) return undefined;
  const last = lists.at(-1)!.instances[0]!;
  const own = [executionAt(last, 0, definitions)!, executionAt(last, -1, definitions)!] as const;
  const candidates = endsToTry(graph, model, requirements, own);
  const ends = candidates.find((it) => areConnected(it, gaps.components));
  const path = ends && (yield* pathBetween(ends, graph, gaps, request));
  const summary = summaryOf(gaps, reading);
  if (path === undefined) {
    const fault = unreachedEnd(request, definitions.first, summary);
    faults.add({ kind: 'demand', at: placeOf(last.statement.terms.at(-1)!), fault }, 0);
    return undefined;
  }
  const unused = gaps.undecided.find((it) => !path.edges.some(({ gap }) => gap?.at === it.gap.at));
  return {
    size: path.edges.length + 1,
    steps: ({ labels }) => pathSteps(path, labels),
    hasArbitraryEnds: ends !== candidates[0] && !requirements.from && !requirements.to,
    summary,
    addNotes() {
      if (unused)
        reading.note(unused.gap.at, 'this ≈ cannot be decided, but the chain does not need it');
    },
  };
}

function summaryOf({ undecided }: DecidedStatedGaps, { guesses }: Reading): string {
  if (undecided.length > 0) return 'no statement was found to be false';
  return guesses.length > 0 ? 'the statements hold as they were read' : 'every statement holds';
}

function areConnected([starts, ends]: EndNodes, components: UnionFind): boolean {
  const reached = new Set(starts.map((it) => components.find(it)));
  return ends.some((it) => reached.has(components.find(it)));
}

/** Prefers a path without gaps, and then one with named witnesses if they are required. */
function* pathBetween(
  ends: EndNodes,
  graph: StatedGraph,
  gaps: DecidedStatedGaps,
  { connector, requirements, allowsGaps }: PathRequest,
): Work<StatedPath | undefined> {
  const isNamed = ({ kind, witness, isEllipsis }: StatedEdge): boolean =>
    kind !== 'link' || witness !== undefined || (isEllipsis === true && allowsGaps);
  const filters = [...(requirements.witnesses ? [isNamed] : []), () => true];
  const best = (...kinds: readonly EdgeKind[]): StatedPath | undefined => {
    for (const filter of filters)
      for (const worst of kinds) {
        const path = graph.shortestPath(ends[0], ends[1], worst, filter);
        if (path) return path;
      }
    return undefined;
  };
  const stated = best('link', 'respelled');
  if (stated) return stated;
  yield* addGaps(gaps, graph, connector);
  return best('gap', 'undecided');
}

function unreachedEnd(
  { connector, requirements }: PathRequest,
  first: number,
  summary: string,
): RequirementFault {
  const { model } = connector;
  const { from, to } = requirements;
  const [start, end] = [from, to].map((it) => it && briefExecution(it, first));
  const ends = [start && ` from ${start}`, end && ` to ${end}`].filter(Boolean).join('');
  const message = `${summary}, but together they ${
    ends ? `give no chain${ends}` : 'do not prove the lower bound'
  }`;
  const [found, wanted] = [from ?? milestone(model, 0), to ?? milestone(model, model.n)];
  return { code: 'claim.end', path: [], wanted, found, explanation: { message } };
}
