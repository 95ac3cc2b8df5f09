import { faultyIn } from '../../model/failures/omissions.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import { levelAction, levelPlan, levelTitle } from '../../proof/levels/level-words.js';
import type { Comparison } from '../../similarity/link/comparison.js';
import type { LinkReason } from '../../similarity/link/link-reason.js';
import { grouped } from '../../support/text/count.js';
import { processNames } from '../../support/text/list.js';
import { type Names, processName } from '../../support/text/names.js';

/** A level's title: the author's names for its ends if both have one, or else what it changes. */
export function titleOf(level: ProofLevel, names: Names): string {
  const ends = level.chain.ownNames ? [level.first, level.last].map((it) => level.nameOf(it)) : [];
  if (ends[0] && ends[1]) return ends.join(level.isLink ? ' ~ ' : ' ≈ ');
  return level.faulty.length === 0 ? levelTitle(level, names) : actionOf(level, names);
}

/** What a part changes. The link in the middle of a level does not repeat its title. */
export function actionOf(level: ProofLevel, names: Names): string {
  const { action, parent } = level;
  const words = levelAction(level, names);
  if (!('process' in action) || !parent || levelAction(parent, names) !== words) return words;
  if (!level.isLink || !levelPlan(parent, names)) return words;
  if (!('to' in action)) return `${words} while it is silent`;
  const verb = action.kind === 'drop' ? 'lose' : 'deliver';
  return `${verb} the message while ${processName(names, action.to)} is silent`;
}

/** The place of a ≈ in the textbook's induction. */
export function claimName(level: ProofLevel, names: Names): string {
  const { action, chain } = level;
  if (chain.model.rounds === 1 || !levelPlan(level, names) || !('round' in action)) return 'Claim';
  if ('to' in action) return `Induction step, assuming the lemma for k=${action.round + 1}`;
  return action.round === chain.model.rounds ? 'Lemma (base case)' : 'Lemma';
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

/**
 * The textbook's lemma. It usually assumes that no process crashes in round k or later. The
 * diagrams draw a process that is silent from round k as crashing in that round, so this wording
 * speaks of messages instead.
 */
export const LEMMA =
  'If fewer than k processes crash, and none of them sends anything in round k or later, we can ' +
  'silence one more from round k without changing the decision.';

/** The lemma with a level's own processes filled in, if the level is an instance. */
export function lemmaText(level: ProofLevel, names: Names): string | undefined {
  const { action, first, chain } = level;
  if (action.kind !== 'silence' || !levelPlan(level, names)) return undefined;
  const { crashes, omissions = [] } = first;
  const k = action.round;
  const areSilent = crashes.every((it) => it.round < k || (it.round === k && !it.reaches.length));
  if (crashes.length >= k || !areSilent || omissions.length > 0) return undefined;
  // The lemma needs a crash for each round, so it is false with more than f rounds.
  // With one round, the claim is simpler without k.
  if (chain.model.rounds > chain.model.f || chain.model.rounds === 1) return undefined;
  const who = crashes.length === 0 ? 'none' : processNames([...faultyIn(first)], names);
  return `${LEMMA} Here k=${k} (crashed so far: ${who}).`;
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
