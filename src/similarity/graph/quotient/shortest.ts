import type { Crash, Execution, Value } from '../../../kernel/model/execution.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { fullSet, membersOf } from '../../../support/collections/bits.js';
import type { Step } from '../../chain/chain.js';
import type { ViewMove } from './links.js';
import { forgetAll, originOf, rootOfPositions, rootsUnder, survivorsOf } from './naming.js';
import { identity } from './renamings.js';
import { placeIn } from './round-codes.js';
import type { QuotientSearch, ViewUse } from './search.js';
import type { States } from './states.js';

/*
 * Turns the distances from `search.ts` into a chain of concrete executions. The search knows
 * processes only by their positions in a state (`states.ts`), so this file gives each a name: its
 * process number in the chain. A state's roots are all the processes that it has heard of,
 * including crashed ones (`naming.ts`). The chain leads from α^0 to α^n, the failure-free
 * executions with all inputs 0 and 1.
 *
 * For example, with n=3, f=1 and one round, α^n is 8 links from α^0, and the chain ends with:
 *
 *   101 p1@1-p2 ~p2 111 p1@1-p2 ~p0 111
 *
 * We start with p0's view in 111, at distance 7. The search offers a view at distance 6: that of
 * some other process, which sees two 1s and misses a third process. Naming these processes p2 and
 * p1 gives `111 p1@1-p2`, which contains both views. The next view sees a 0 at the process that p2
 * missed. That process needs the only free name, p1, which gives `101 p1@1-p2`.
 */

/** A view with a name for each root of its state. */
interface NamedView {
  readonly state: number;
  readonly position: number;
  readonly names: readonly number[];
}

/**
 * Reconstructs a shortest chain backwards from α^n, naming processes along the way. The search must
 * have reached α^n.
 */
export function shortestChain(search: QuotientSearch): readonly Step[] {
  const { states } = search;
  const { n } = states.model;
  let view: NamedView = { state: search.one, position: 0, names: identity(n) };
  let execution = allPropose(n, 1);
  const chain: Step[] = [];
  for (;;) {
    chain.push({ execution, witness: witnessOf(states, view) });
    if (search.distance(view.state, view.position) === 0) break;
    [view, execution] = stepBack(search, view, execution.inputs);
  }
  chain.push({ execution: allPropose(n, 0), witness: undefined });
  return chain.reverse();
}

function witnessOf(states: States, { state, position, names }: NamedView): number {
  return names[rootOfPositions(states, states.levels.length - 1, state)[position]!]!;
}

/**
 * A view one link nearer to α^0, and an execution that contains both views. A process that nobody
 * heard from keeps its value in `inputs`, to minimise changes.
 */
function stepBack(
  search: QuotientSearch,
  view: NamedView,
  inputs: readonly Value[],
): [NamedView, Execution] {
  const { states, links } = search;
  const { last } = states;
  const round = states.levels.length - 1;
  const { use, setIndex, place } = nearer(search, view);
  // Both views arise from the state `source`, each by missing a set of senders in the last round.
  const { source } = use;
  const sets = links.sets(last.sizes[source]!);
  const [missedByCurrent, missedByNext] = [sets[use.setIndex]!, sets[setIndex]!];
  const everyone = fullSet(last.sizes[source]!);
  const names = namesOfSource(search, view, use, missedByCurrent);
  const nextViewer = membersOf(everyone & ~missedByNext)[place]!;
  const after = forgetAll(states, round, source, missedByNext);
  const nextNames: number[] = [];
  for (const [i, root] of after.roots.entries()) if (root >= 0) nextNames[root] = names[i]!;
  const position = links.position(source, setIndex, place);
  const nameAt = rootOfPositions(states, round, source).map((root) => names[root]!);
  const past = history(states, round, source, names);
  const survivors = everyone & ~(missedByCurrent | missedByNext);
  // Each missed sender crashes, and reaches every survivor except the one that misses it.
  const crashes = membersOf(missedByCurrent | missedByNext).map((c): Crash => {
    const unreached = (missedByCurrent >>> c) & 1 ? use.position : nextViewer;
    return {
      process: nameAt[c]!,
      round: round + 1,
      reaches: sorted(membersOf(survivors & ~(1 << unreached)).map((p) => nameAt[p]!)),
    };
  });
  const execution = complete(states.model.n, past.inputs, [...past.crashes, ...crashes], inputs);
  return [{ state: after.state, position, names: nextNames }, execution];
}

/** A move towards α^0: how the current view arises, and which view comes next. */
interface Nearer extends ViewMove {
  readonly use: ViewUse;
}

function nearer(search: QuotientSearch, { state, position }: NamedView): Nearer {
  const { links, states } = search;
  const goal = search.distance(state, position) - 1;
  let found: Nearer | undefined;
  search.visitUses(state, position, (use) => {
    const steps = links.steps(states.last.sizes[use.source]!, use.setIndex, use.position);
    const move = steps.find(
      ({ setIndex, place }) =>
        search.distance(
          links.target(use.source, setIndex),
          links.position(use.source, setIndex, place),
        ) === goal,
    );
    if (move !== undefined) found ??= { use, ...move };
  });
  if (found === undefined)
    throw new Error('a view has a distance, but no neighbour that is nearer');
  return found;
}

/**
 * Names the roots of the state `source`. Roots shared with the view's state keep their names. The
 * rest get any free name, or their own name if symmetry is off.
 */
function namesOfSource(
  { states, links }: QuotientSearch,
  view: NamedView,
  { source, setIndex, position }: ViewUse,
  forgotten: number,
): readonly number[] {
  const round = states.levels.length - 1;
  if (!states.isRenamed) return membersOf(originOf(states, round, source));
  const size = states.last.sizes[source]!;
  const seenPosition = links.position(
    source,
    setIndex,
    placeIn(fullSet(size) & ~forgotten, position),
  );
  // The use may lead to a position that is only symmetric to the view's, so map it to the view's.
  const group = states.groups.at(states.last.groups[view.state]!);
  const images = Array.from(group.mapping(seenPosition, view.position)).slice(
    0,
    states.last.sizes[view.state]!,
  );
  const renamedRoots = rootsUnder(states, round, view.state, images);
  const { roots } = forgetAll(states, round, source, forgotten);
  const free = identity(states.model.n).filter((p) => !view.names.includes(p));
  return roots.map((root) => (root < 0 ? free.shift()! : view.names[renamedRoots[root]!]!));
}

/** The known inputs and the crashes of a state after `round`. */
function history(
  states: States,
  round: number,
  state: number,
  names: readonly number[],
): { inputs: Map<number, Value>; crashes: readonly Crash[] } {
  const level = states.levels[round]!;
  if (round === 0)
    return {
      inputs: new Map(names.map((name, i) => [name, ((level.codes[state]! >>> i) & 1) as Value])),
      crashes: [],
    };
  const parent = level.parents[state]!;
  const { inputs, crashes } = history(states, round - 1, parent, names);
  const nameAt = rootOfPositions(states, round - 1, parent).map((root) => names[root]!);
  const survivors = survivorsOf(states, round, state);
  // `survivorsOf` has just decoded this state's code, which filled in `reached`.
  const { reached } = states.codes(level.before!.sizes[parent]!);
  const newCrashes = nameAt.flatMap((process, c): Crash[] =>
    (survivors >>> c) & 1
      ? []
      : [{ process, round, reaches: sorted(membersOf(reached[c]!).map((p) => nameAt[p]!)) }],
  );
  return { inputs, crashes: [...crashes, ...newCrashes] };
}

/**
 * Adds the processes that no other process heard from, as round-1 crashes that reach no process.
 */
function complete(
  n: number,
  knownInputs: ReadonlyMap<number, Value>,
  crashes: readonly Crash[],
  defaultInputs: readonly Value[],
): Execution {
  const unheard = identity(n).filter((p) => !knownInputs.has(p));
  const silent = unheard.map((process): Crash => ({ process, round: 1, reaches: [] }));
  const inputs = defaultInputs.map((input, p) => knownInputs.get(p) ?? input);
  return { inputs, crashes: [...crashes, ...silent].sort((a, b) => a.process - b.process) };
}

function sorted(numbers: readonly number[]): readonly number[] {
  return [...numbers].sort((a, b) => a - b);
}
