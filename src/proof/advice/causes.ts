import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { failuresName } from '../../model/failures/adversary.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { describeModel } from '../../model/variant.js';
import { isConstructive } from '../../similarity/connect/critical-round.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import { hasMoreWitnesses } from '../../similarity/link/deadline-witness.js';
import { searchShortest } from '../../similarity/problem-search/search.js';
import { once } from '../../support/collections/lazy.js';
import { list } from '../../support/text/list.js';
import { LimitReached, runToEnd, withinLimit } from '../../support/work.js';
import { mayLackLink, type RejectedChain } from '../check/checked-chain.js';
import { linesIn } from '../check/draft-lines.js';
import { deadEndHint, isOnlyFaulty } from '../faults/dead-end.js';
import { silenceHint } from '../faults/explain-rejection.js';
import {
  type ChainFault,
  codeOf,
  type LinkWithoutWitness,
  linkWithoutWitness,
  positionOf,
} from '../faults/faults.js';
import { codeIn, draftOf, type FaultyDraft } from '../fix/draft.js';
import { asksForBound } from '../requirements/requirements.js';
import { breakOffCause } from './break-off.js';
import { causeWith, type FaultCause } from './cause.js';
import { leftoverCrashCause } from './leftover-crash.js';
import { colonCause } from './list-sign.js';
import { modelLetterCause } from './model-letter.js';
import { numberingCause, roundNumberingCause } from './numbering.js';
import { fewerRoundsCause, modelLineCause, noProofCause, tooFewRoundsCause } from './other-size.js';
import { forgottenReceiverCause, withReceiverAsWitness } from './receivers.js';
import { reversedInputsCause } from './reversed-inputs.js';
import { secondCrashCause } from './second-crash.js';
import { skippedBetaCause } from './skipped-beta.js';
import { slideNotationHint } from './slide-notation.js';
import { unknownProcessCause } from './unknown-process.js';
import { unprovableModelHint } from './unprovable-model.js';
import { unrestoredCause } from './unrestored.js';

/** For each fault, its cause in the lecture's terms, if that says more than the usual hint. */
export async function causesOf(
  checked: RejectedChain,
  renumbering: string,
): Promise<readonly (FaultCause | undefined)[]> {
  const { faulty, model, requirements, first, statements } = checked;
  const lines = linesIn(checked.source) ?? [];
  const noProof = once(() => whyNoProof(model!) ?? whySolvable(model!));
  const firstDraft = lines.length > 0 ? draftOf(checked, faulty.faults[0]) : undefined;

  const deadEndCause = (fault: ChainFault): FaultCause | undefined => {
    const hint = deadEndHint(fault, { model: model!, requirements, first, noProof });
    const isInVain = hint !== undefined && asksForBound(requirements) && noProof() !== undefined;
    return isInVain ? { hint, isBeyondFix: true } : plainCause(hint);
  };

  const causeOf = async (fault: ChainFault, isFirst: boolean): Promise<FaultCause | undefined> => {
    const draft = isFirst ? firstDraft : undefined;
    const ofText = draft && (await causeInWholeText(draft));
    const ofLetter = () => draft && modelLetterCause(draft);
    if (fault.kind === 'unreadable')
      return (
        plainCause(slideNotationHint(codeIn(lines[(positionOf(fault)?.line ?? 0) - 1]))) ??
        (statements && ofLetter()) ??
        plainCause(fault.sides && stillCrashedHint(fault.sides, first)) ??
        ofText
      );
    const deadEnd = deadEndCause(fault);
    if (isFirst && mayLackLink({ code: codeOf(fault) }))
      return deadEnd ?? ofLetter() ?? breakOffCause(statements, lines);
    const numbering = draft && (await numberingCause(draft, renumbering));
    return (
      numbering ??
      deadEnd ??
      ofText ??
      plainCause(unprovableModelHint(fault, checked)) ??
      withReceiverAsWitness(await causeInLink(fault, checked, draft), fault, checked)
    );
  };

  // A wrong model line comes before any other cause, because every step is read in its model.
  const [firstFault, ...others] = faulty.faults;
  return Promise.all([
    (firstDraft && modelLineCause(firstDraft)) ?? causeOf(firstFault, true),
    ...others.map((fault) => causeOf(fault, false)),
  ]);
}

/** A cause whose hint contradicts no edit. */
function plainCause(hint: string | undefined): FaultCause | undefined {
  return hint === undefined ? undefined : { hint, reason: hint };
}

/** These causes need the terms of the whole text or another check, so only one fault gets them. */
async function causeInWholeText(draft: FaultyDraft): Promise<FaultCause | undefined> {
  return (
    secondCrashCause(draft) ??
    unknownProcessCause(draft) ??
    (await noProofCause(draft)) ??
    (await tooFewRoundsCause(draft)) ??
    roundNumberingCause(draft) ??
    (await fewerRoundsCause(draft)) ??
    (await colonCause(draft)) ??
    leftoverCrashCause(draft) ??
    reversedInputsCause(draft) ??
    skippedBetaCause(draft) ??
    forgottenReceiverCause(draft)
  );
}

/** A search of this many executions takes a fraction of a second. */
const MAX_SEARCHED = 20_000;

/** For a small problem that no theorem covers, a search may show that there is an algorithm. */
function whySolvable(model: Model): string | undefined {
  if (!model.problem || isConstructive(model) || model.n > 4) return undefined;
  const found = runToEnd(withinLimit(searchShortest(model, MAX_SEARCHED)));
  if (found instanceof LimitReached || found.kind === 'chain') return undefined;
  return `no chain can prove the bound for ${describeModel(model)}, because an algorithm exists`;
}

/** If the textbook's induction leads to a step that is too big, the remedy is its first goal. */
async function causeInLink(
  fault: ChainFault,
  checked: RejectedChain,
  draft: FaultyDraft | undefined,
): Promise<FaultCause | undefined> {
  const cause = await linkCause(fault, checked, draft);
  if (draft === undefined) return cause;

  // The planner is loaded on demand, to keep the library's first script small.
  const { firstGoalOfBigStep } = await import('../next/first-goal.js');
  const plan = await firstGoalOfBigStep(checked);
  if (plan === undefined) return cause;

  const { describeAction } = await import('../next/describe.js');
  const { goal, purpose, hasNextLine } = plan;
  const reason = cause?.reason;
  const aim = purpose ? `, so that you can ${describeAction(purpose, checked)}` : '';
  const remedy = `first ${describeAction(goal, checked)}${aim}`;
  const hint = `${reason ?? 'this step is too big for one link'}; ${remedy}`;
  return { hint, reason, hasNextLine };
}

type FailedLink = LinkWithoutWitness & { readonly model: Model; readonly first: number };

async function linkCause(
  fault: ChainFault,
  checked: RejectedChain,
  draft: FaultyDraft | undefined,
): Promise<FaultCause | undefined> {
  if (fault.kind !== 'rejected' || fault.isGap) return undefined;
  const { rejected, at } = fault;
  if (isOnlyFaulty(rejected)) return undefined;
  const source = fault.isStatement ? undefined : draft?.source;
  const link = linkWithoutWitness(fault);
  if (link) {
    const failed = { ...link, model: checked.model!, first: checked.first };
    return (
      (await unrestoredCause(rejected, checked, source)) ??
      newInputCause(failed) ??
      earlyCrashCause(failed) ??
      informerCause(failed) ??
      inputAndCrashCause(failed)
    );
  }
  if (!('standings' in rejected.fault)) return unrestoredCause(rejected, checked, source);

  if (at.variables === undefined) return undefined;
  const witnesses = rejected.fault.standings
    .filter((it) => it.witness)
    .map((it) => `p${it.process + checked.first}`);
  const remedy = checked.requirements.witnesses
    ? 'split the statement with "for" clauses'
    : 'leave out the witness';
  const hint =
    `${list(witnesses.slice(0, 6), 'or')} is a witness for these values, but the witness may ` +
    `depend on them, so ${remedy}`;
  return { hint };
}

/** Returns a hint if an equation's second side only lacks a crash of the first. */
function stillCrashedHint(
  [before, after]: readonly [Execution, Execution],
  first: number,
): string | undefined {
  const [crash] = before.crashes;
  const isOnlyDifference =
    after.crashes.length === 0 && before.inputs.join() === after.inputs.join();
  if (!crash || !isOnlyDifference) return undefined;
  return `p${crash.process + first} still crashes here; restore its messages, with one ~ for each`;
}

/** An input changes while others still hear its process. */
function newInputCause({ standings, model, first }: FailedLink): FaultCause | undefined {
  const [changed, other] = standings.filter((it) => it.difference?.cause.kind === 'input');
  const isHeard = standings.some((it) => it.difference?.cause.kind === 'told');
  if (!changed || other || !isHeard || model.f === 0) return undefined;
  const name = `p${changed.process + first}`;
  const faulty = standings.filter((it) => it.faulty === 'both');
  if (!changed.faulty && faulty.length >= model.f)
    return causeWith(
      `the input of ${name} changes, but it is p${faulty[0]!.process + first} that fails`,
      'an input can change only if the witness does not hear of it',
    );
  if (failuresName(model) === 'message-loss') return undefined;
  const reason = `the others hear ${name}'s new input`;
  return { hint: `${reason}, so silence ${name} first, one message at a time`, reason };
}

/** One process notices a lost message, and tells the others in the next round. */
function informerCause({ standings, model, first }: FailedLink): FaultCause | undefined {
  // With a deadline or uniform agreement, a witness may decide before it is told.
  if (hasMoreWitnesses(model)) return undefined;
  const hint = silenceHint(standings, model, first);
  const informer = standings.find((it) => it.difference?.cause.kind === 'only');
  if (!hint || !informer) return undefined;
  return { hint, reason: `p${informer.process + first} tells the others what it notices` };
}

/** One link changes a process's input, and also whether that process crashes. */
function inputAndCrashCause({ before, after, first }: FailedLink): FaultCause | undefined {
  const [changed, other] = [...before.inputs.keys()].filter(
    (process) => before.inputs[process] !== after.inputs[process],
  );
  if (changed === undefined || other !== undefined) return undefined;
  const crashesIn = ({ crashes }: Execution): boolean =>
    crashes.some(({ process }) => process === changed);
  if (crashesIn(before) === crashesIn(after)) return undefined;

  const name = `p${changed + first}`;
  const remedy = crashesIn(before) ? 'then restore' : 'before that, remove';
  return causeWith(
    `this link changes both ${name}'s input and its messages`,
    `change the input in a link of its own while ${name} is silent, and ${remedy} its messages ` +
      'one at a time',
  );
}

/** A crash before the last round loses the messages of several rounds at once. */
function earlyCrashCause({ before, after, model, first }: FailedLink): FaultCause | undefined {
  const { rounds } = model;
  const crash = after.crashes.find((it) => it.round < rounds && !faultyIn(before).has(it.process));
  return (
    crash &&
    causeWith(
      `there are ${rounds} rounds, so this crash also loses all of p${crash.process + first}'s ` +
        `round-${rounds} messages`,
      'lose those first, with one change per link',
    )
  );
}
