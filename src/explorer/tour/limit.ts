import type { ProofLevel } from '../../proof/levels/level.js';
import { type Comparison, compare } from '../../similarity/link/comparison.js';
import { linkReason } from '../../similarity/link/link-reason.js';
import { changeSentences } from '../../similarity/link/reason-sentences.js';
import { count, plural } from '../../support/text/count.js';
import { processNames } from '../../support/text/list.js';
import { type Names, processName } from '../../support/text/names.js';
import { withAnotherRound } from '../views/spread.js';
import type { TourStop } from './stop.js';

/** A link that breaks in one more round, and in both of whose executions all crashes are in use. */
export function limitStop(whole: ProofLevel, names: Names): TourStop | undefined {
  const { f, rounds, problem, failures = 'crash' } = whole.chain.model;
  if (f === 0 || rounds !== f || failures !== 'crash' || problem || whole.isLink) return undefined;
  const level = [...whole.deepest.parent!.ownLinks.slice(0, 3), ...firstLinks(whole)].find(
    (it) =>
      [it.first.crashes, it.last.crashes, it.faulty].every(({ length }) => length === f) &&
      ![undefined, ...it.faulty].includes(informerOf(it)),
  );
  if (level === undefined) return undefined;
  const q = processName(names, informerOf(level)!);
  const change = changeSentences(linkReason(compareLonger(level)), names).join(' ');
  const leak = `Only ${q} notices at first, but now it passes that on in round ${f + 1}.`;
  const crashed = f > 4 ? `${f} processes` : processNames(level.faulty.toSorted(), names);
  const why =
    `We would have to silence ${q}. But ${crashed} ${plural(f, 'has', 'have')} crashed in both ` +
    'executions, and no further crash is allowed.';
  const result =
    `With up to ${count(f, 'crash', 'crashes')} and at least ${f + 2} processes, consensus needs ` +
    `${f + 1} rounds. ` +
    `And ${f + 1} rounds are enough: everyone relays all known inputs, and decides the smallest.`;
  return {
    kind: 'limit',
    level,
    name: 'limit',
    title: `Why the proof stops at ${count(f, 'round')}`,
    text: [
      [
        `With ${f + 1} rounds, a link breaks`,
        `Take the link below, and add a round. ${change} ${leak} No witness is left.`,
      ],
      ['', why],
    ],
    result,
  };
}

/** Compares the ends of a level after one more round, in which nothing fails. */
export function compareLonger({ chain, first, last }: ProofLevel): Comparison {
  return compare(withAnotherRound(chain.model), first, last);
}

/** The process that alone notices a link's change, if its report leaves no witness. */
export function informerOf(link: ProofLevel): number | undefined {
  const comparison = compareLonger(link);
  const [only, another] = linkReason(comparison).informed;
  return comparison.witnesses.length > 0 || another ? undefined : only?.process;
}

/** The maximum number of links that are searched for a stop. */
const MAX_SEARCHED = 100;

export function firstLinks(level: ProofLevel): readonly ProofLevel[] {
  const length = level.links < MAX_SEARCHED ? Number(level.links) : MAX_SEARCHED;
  return Array.from({ length }, (_, i) => level.link(level.from + BigInt(i + 1)));
}
