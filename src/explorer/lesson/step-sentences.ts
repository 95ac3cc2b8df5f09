import type { Comparison } from '../../similarity/link/comparison.js';
import { plural } from '../../support/text/count.js';
import { list } from '../../support/text/list.js';

/*
 * The lesson's sentences about a step from one execution to the next. Like the diagram, they are
 * derived from the kernel's comparison of the two.
 */

/** `p1 sees`, `p1 and p2 see`. */
export function withVerb(processes: readonly number[], verb: string): string {
  return `${names(processes)} ${plural(processes.length, `${verb}s`, verb)}`;
}

export function stillZero({ witnesses }: Comparison): string {
  const verbPhrase = plural(witnesses.length, 'has an unchanged view', 'have unchanged views');
  return `${names(witnesses)} ${verbPhrase}, so all still decide 0.`;
}

/** The process that notices a step first, and after which round. */
export function firstToNotice({ comparisons }: Comparison) {
  return comparisons
    .flatMap(({ process, difference }) => (difference ? [{ process, ...difference }] : []))
    .sort((a, b) => a.round - b.round)[0];
}

/** Who notices a step first, and whom it tells. */
export function describeSpread(comparison: Comparison): string {
  const { model, comparisons, witnesses, second } = comparison;
  const first = firstToNotice(comparison);
  if (first === undefined) return 'No process notices.';
  const { process, round, cause } = first;
  const event =
    cause.kind === 'only'
      ? `p${process} ${cause.side === 'first' ? 'misses' : 'now receives'} p${cause.sender}’s ` +
        `round-${round} message`
      : `p${process} now has input ${second.execution.inputs[process]}`;
  if (round === model.rounds) return `${event}, too late to tell anyone.`;
  const informed = comparisons
    .filter(({ difference }) => difference?.cause.kind === 'told' && difference.round === round + 1)
    .map((it) => it.process);
  if (informed.length === 0) return `${event}, but cannot tell anyone.`;
  return (
    `${event}, ${witnesses.length > 0 ? 'but can tell only' : 'and tells'} ` + `${names(informed)}.`
  );
}

function names(processes: readonly number[]): string {
  return list(processes.map((p) => `p${p}`));
}
