import { textbookNameOf } from '../../model/notation/textbook-name.js';
import { DEFAULT_NAMES, type Names } from '../../support/text/names.js';
import { type Chain, type HeadingOf, levelOf, type Place, type WalkLevel } from './chain.js';
import { type Link, stepActionOf, titleIn } from './derivation.js';
import { type ChainHeading, fullName, heading } from './heading.js';

/*
 * Names for the executions of a generated chain. α^i is the failure-free execution in which the
 * first i inputs are 1, and turn i is the part of the chain from α^i to α^(i+1). A name is computed
 * from the path to the execution's link in the chain's tree of lemmas (`derivation.ts`).
 *
 * Each level of a path is a node of that tree and the `index` of the part that the path takes. It
 * is −1 before the first part, and `next` is one more. With crashes, the levels are:
 *
 * 0. the chain, whose parts are the turns;
 * 1. a turn, with three phases: a lemma that silences p_i (α), a single link that flips its input,
 *    and the reversed lemma, which restores its messages (β);
 * 2. the first or the last phase. The path to the flip has no such level.
 */

/** How a chain names its executions. */
export type ChainNaming = Pick<Chain, 'name' | 'outline' | 'label'>;

/** The textbook's names for one round, which `textbook-name.ts` defines. */
export function textbookNames(n: number): ChainNaming {
  return namedBy(([turn, phase, removal]) => {
    const i = turn!.index;
    if (removal === undefined) return heading(`β_${n - 1}^${i}`);
    const passed = removal.index + 1;
    if (phase!.index === 0) return heading(`α_${passed}^${i}`);
    return heading(passed === n - 1 ? `α^${i + 1}` : `β_${n - 1 - passed}^${i}`);
  });
}

/**
 * The path through the lemmas to the link that leads to an execution: `α^2 · silence p2 from round
 * 1 … 3 · lose p2→p5 in round 2`. It begins with β^i once p_i's input is 1. The link that flips
 * the input leads to β_(n−1)^i if p_i is silent, and the last link of a turn to α^(i+1).
 */
export const PATH_NAMES: ChainNaming = namedBy((path, link, names) => {
  const i = path[0]!.index;
  if (endsFrom(path, 1)) return heading(`α^${i + 1}`);
  const phase = path[2];
  if (phase === undefined) {
    const isSilent = stepActionOf(path[1]!.parts.at(0)!).kind === 'silence';
    return heading(isSilent ? `β_${path[0]!.parts.length - 1}^${i}` : titleIn(link, names));
  }
  const letter = phase.derivation.kind === 'lemma' ? 'α' : 'β';
  phase.heading ??= heading(titleIn(phase.derivation, names), heading(`${letter}^${i}`));
  return stepHeading(path, link, names);
});

/** For a chain with any ends: the textbook's name if there is one, and otherwise the path. */
export const EXECUTION_NAMES: ChainNaming = {
  ...namedBy(stepHeading, 'start'),
  label: textbookNameOf,
};

/** The path through the lemmas of an expanded proof, which has no turns. */
export const PROOF_NAMES: ChainNaming = namedBy(stepHeading);

/** Like `PROOF_NAMES`, but the last execution is called α^n. */
export const LEMMA_NAMES: ChainNaming = namedBy((path, link, names) =>
  endsFrom(path, 0) ? heading('α^n') : stepHeading(path, link, names),
);

/**
 * Like `PATH_NAMES` without the lemmas in between: `α^0 · lose p1→p0 in round 2`. Under message
 * loss, the path to the flip takes part 1 at every depth. So the first level at which a path takes
 * another part tells whether its link comes before the flip (α) or after it (β).
 */
export const CHANGE_NAMES: ChainNaming = namedBy((path, link, names) => {
  const i = path[0]!.index;
  if (endsFrom(path, 1)) return heading(`α^${i + 1}`);
  const side = path.find((level, depth) => depth > 0 && level.index !== 1);
  return heading(titleIn(link, names), heading(`${side?.index === 0 ? 'α' : 'β'}^${i}`));
});

/** `headingOf` names every execution but the first. */
function namedBy(
  headingOf: (path: readonly WalkLevel[], link: Link, names: Names) => ChainHeading,
  first = 'α^0',
): ChainNaming {
  const outline: HeadingOf = (path, link, names) =>
    link ? headingOf(path, link, names) : heading(first);
  return { name: nameFrom(outline, DEFAULT_NAMES), outline };
}

/** The same chain, with the reader's names for processes and values in its executions' names. */
export function inNames(chain: Chain, names: Names): Chain {
  return chain.outline ? { ...chain, names, name: nameFrom(chain.outline, names) } : chain;
}

function nameFrom(outline: HeadingOf, names: Names): Chain['name'] {
  return (places: readonly Place[]): string => {
    const path = places.map(levelOf);
    const last = path.at(-1);
    const part = last && last.index >= 0 ? last.parts.at(last.index) : undefined;
    return fullName(outline(path, part as Link | undefined, names));
  };
}

/** A link's heading below those of its lemmas, which are cached. The whole chain has none. */
function stepHeading(path: readonly WalkLevel[], link: Link, names: Names): ChainHeading {
  let depth = path.length - 1;
  while (depth > 0 && path[depth]!.heading === undefined) depth--;
  let parent = path[depth]!.heading;
  for (depth++; depth < path.length; depth++) {
    parent = heading(titleIn(path[depth]!.derivation, names), parent);
    path[depth]!.heading = parent;
  }
  return heading(titleIn(link, names), parent);
}

/** Whether the path takes the last part at every depth from `from` on. */
export function endsFrom(path: readonly WalkLevel[], from: number): boolean {
  for (let depth = path.length - 1; depth >= from; depth--)
    if (path[depth]!.next < path[depth]!.parts.length) return false;
  return true;
}
