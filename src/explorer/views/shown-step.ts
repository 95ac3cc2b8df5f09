import type { Decisions } from '../../draw/model/execution-diagram.js';
import type { ProofLevel } from '../../proof/levels/level.js';
import type { NumberedStep } from '../../similarity/chain/excerpt.js';
import { type Comparison, compare } from '../../similarity/link/comparison.js';
import { type LinkReason, linkReason } from '../../similarity/link/link-reason.js';
import type { Names } from '../../support/text/names.js';
import { refutedIn, rejectionOf } from '../embedded-chain.js';
import { endsOf } from '../indexed-chain.js';
import type { ChainSpan } from '../rows/proof-row.js';
import type { ChainSubject } from '../subject/subject.js';
import { compareLonger } from '../tour/limit.js';
import { hintSentence, reasonSentence } from './rejection-words.js';

/** The two ends of a link or of a ≈, and the kernel's comparison of them. */
export interface ShownStep {
  readonly level: ProofLevel;
  readonly before: NumberedStep;
  readonly after: NumberedStep;
  /** Whether the two are meant to be a link, and are not the ends of a ≈. */
  readonly isLink: boolean;
  readonly comparison: Comparison;
  readonly reason: LinkReason;
  /** Why the checker rejects this link, or a link within this ≈. */
  readonly fault: string | undefined;
  /** How to fix this link, if it is invalid. */
  readonly hint: string | undefined;
  readonly status: LevelStatus | undefined;
  readonly names: Names;
  /**
   * The witness that the chain names for a link, even if there is no such process. If the chain
   * leaves the choice open, it is the first process that qualifies.
   */
  readonly claimedWitness: number | undefined;
  /** That witness, if it is a process of the model. */
  readonly witness: number | undefined;
  /** What an algorithm decides in both executions, if that is known. */
  readonly decisions: { readonly before: Decisions; readonly after: Decisions } | undefined;
}

/** What sets a level apart from those that the author wrote and the checker accepts. */
export type LevelStatus = 'invalid' | 'gap' | 'has gaps';

interface StepOptions {
  readonly names: Names;
  readonly hasExtraRound: boolean;
  /** The executions to compare in place of the level's ends. */
  readonly pair?: readonly [NumberedStep, NumberedStep] | undefined;
}

export function shownStep(
  subject: ChainSubject,
  level: ProofLevel,
  { names, hasExtraRound, pair }: StepOptions,
): ShownStep {
  const [before, after] = pair ?? endsOf(level);
  const isLink = pair ? after.witness !== undefined : level.links === 1n;
  const comparison = hasExtraRound
    ? compareLonger(level)
    : compare(level.chain.model, before.execution, after.execution);
  const tipping = level.isLink ? refutedIn(subject)?.tipping : undefined;
  const fault = faultIn(level, subject);
  const claimedWitness = isLink ? (after.witness ?? comparison.witnesses[0]) : undefined;
  return {
    level,
    before,
    after,
    isLink,
    comparison,
    names,
    reason: linkReason(comparison),
    fault,
    hint: fault && level.isLink ? hintSentence(rejectionOf(subject)?.hint) : undefined,
    status: statusOf(level, subject),
    claimedWitness,
    witness: comparison.processes.find((process) => process === claimedWitness),
    decisions: tipping?.link === String(after.index) ? tipping : undefined,
  };
}

/** The sign of a link. If the chain names no witness, the first process that qualifies is one. */
export function linkRelation({ witnesses }: Comparison, witness = witnesses[0]) {
  const isSimilar = witness !== undefined && witnesses.includes(witness);
  return { kind: isSimilar ? 'similar' : 'different', witness } as const;
}

export function statusOf(level: ChainSpan, subject: ChainSubject): LevelStatus | undefined {
  if (subject.kind === 'generated') return undefined;
  if (faultIn(level, subject)) return 'invalid';
  const gap = subject.filled?.find(
    ([from, to]) => BigInt(from) < level.to && level.from < BigInt(to),
  );
  if (gap === undefined) return undefined;
  return BigInt(gap[0]) <= level.from && level.to <= BigInt(gap[1]) ? 'gap' : 'has gaps';
}

/** Why the checker rejects a level. A rejected chain ends at its invalid link. */
function faultIn(level: ChainSpan, subject: ChainSubject): string | undefined {
  const rejection = rejectionOf(subject);
  if (rejection?.link !== Number(level.to)) return undefined;
  if (!level.isLink) return `This part proves nothing, because link ${rejection.link} is invalid.`;
  return reasonSentence(rejection.reason ?? rejection.message);
}
