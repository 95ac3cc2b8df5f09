import type { Execution } from '../../kernel/model/execution.js';
import { formatNumbered } from '../../model/notation/notation.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import { levelPlan, levelTitle } from '../../proof/levels/level-words.js';
import type { Comparison } from '../../similarity/link/comparison.js';
import type { LinkReason } from '../../similarity/link/link-reason.js';
import { propagationSentences } from '../../similarity/link/reason-sentences.js';
import { grouped } from '../../support/text/count.js';
import { processNames } from '../../support/text/list.js';
import { DEFAULT_NAMES, type Names, processName } from '../../support/text/names.js';
import { rejectionOf } from '../embedded-chain.js';
import type { ChainSubject } from '../subject/subject.js';

/** A level's title: the author's names for its ends if both have one, or else what it changes. */
export function titleOf(level: ProofLevel, subject: ChainSubject): string {
  const names = subject.names ?? DEFAULT_NAMES;
  const nameOf = (execution: Execution): string =>
    level.nameOf(execution) ?? formatNumbered(execution, names.first ?? 0);
  if (level.links === 0n) return nameOf(level.first);
  if (rejectionOf(subject)?.isGap) return `${nameOf(level.first)} ≈ ${nameOf(level.last)}`;

  const ends = level.chain.ownNames ? [level.first, level.last].map((it) => level.nameOf(it)) : [];
  if (ends[0] && ends[1]) return ends.join(level.isLink ? ' ~ ' : ' ≈ ');
  return levelTitle(level, names);
}

/** What a ≈ claims. */
export function claimText(level: ProofLevel, names: Names): string {
  const { action } = level;
  const same = 'the decision stays the same';
  if (!('process' in action)) return 'Both executions have the same decision.';
  const p = processName(names, action.process);
  if (action.kind === 'input') return `If only ${p}’s input changes, ${same}.`;
  if ('to' in action) {
    const fate = action.kind === 'drop' ? 'is lost' : 'arrives again';
    const message = `${p}’s round-${action.round} message to ${processName(names, action.to)}`;
    return `If ${message} ${fate}, ${same}.`;
  }
  return action.kind === 'restore'
    ? `If ${p} does not crash after all, ${same}.`
    : `If ${p} is silenced from round ${action.round}, ${same}.`;
}

/** Who notices the change in an invalid link. That they stay unheard would not make it valid. */
export function noticingText(reason: LinkReason, names: Names): string {
  const informed = reason.informed.map((it) => ({ ...it, silence: undefined }));
  return propagationSentences({ ...reason, informed }, names).join(' ');
}

/** How a ≈ follows from its parts or, without a known plan, why it is not a single link. */
export function proofText(
  level: ProofLevel,
  ends: { readonly comparison: Comparison; readonly reason: LinkReason },
  names: Names,
): string {
  const parts = `Each of the ${grouped(level.size)} parts preserves the decision.`;
  return levelPlan(level, names) ?? `${obstacle(ends.comparison, ends.reason, names)} ${parts}`;
}

function obstacle(
  { comparisons, witnesses }: Comparison,
  { informed, news }: LinkReason,
  names: Names,
): string {
  if (witnesses.length > 0)
    return `One link would do here, with ${processName(names, witnesses[0]!)} as its witness.`;
  const noticing = informed
    .map((it) => it.process)
    .filter((p) => !comparisons[p]!.faulty || news.some(({ from }) => from === p));
  return noticing.length === 0
    ? 'No process is correct in both and has the same view.'
    : `One link is not enough, because ${processNames(noticing, names)} would notice the change.`;
}
