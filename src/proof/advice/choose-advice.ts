import { isPlainConsensus } from '../../model/problem/question.js';
import { once } from '../../support/collections/lazy.js';
import type { Diagnostic, Fix } from '../../support/input/diagnostic.js';
import type { CheckedChain, RejectedChain } from '../check/checked-chain.js';
import type { NextStep } from '../next/next-step.js';
import {
  type Continuation,
  continuationOf,
  ERROR_FIRST,
  type PlanRequest,
  stopsShort,
} from '../next/plan-next-step.js';
import type { Diagnosis } from './diagnosis.js';
import type { FixedError } from './error-fix.js';

/** The one edit that an author is offered, or the reason why there is none. */
export type Advice = (OfferedEdit | NoEdit) & {
  /** The open goals, if they are to be shown too. */
  readonly next?: NextStep | undefined;
};

/**
 * An edit, tagged with its source.
 * - `fix` repairs the step that has the error.
 * - `surplus-steps` drops the steps that follow a finished proof.
 * - `completion` adds what a valid text lacks, such as its missing statement.
 * - `next-line` inserts the next link of the textbook's induction.
 */
export type OfferedEdit = ErrorEdit | { readonly kind: 'next-line'; readonly fix: Fix };

interface ErrorEdit {
  readonly kind: 'fix' | 'surplus-steps' | 'completion';
  readonly error: FixedError;
}

interface NoEdit {
  readonly kind: 'none';
  /** Why the chain has no next line, in a clause whose subject "it" is the planner. */
  readonly obstacle?: string | undefined;
}

/** A checked chain, with its diagnosis if it is rejected. */
export type DiagnosedChain = Exclude<CheckedChain, RejectedChain> | ChainWithDiagnosis;

type ChainWithDiagnosis = RejectedChain & { readonly diagnosis: Diagnosis };

/** Which sources of advice the author may see. Each one takes time, and reveals part of a proof. */
export interface AdviceRequest {
  /** Whether to search for an edit that removes an error. */
  readonly searchesFix: boolean;
  /** What to plan: nothing, the goals at the chain's end, or for `--next` also the next line. */
  readonly plans: 'nothing' | 'goals' | 'line';
  /** Whether to add the statement that a valid text lacks, which its verdict only names. */
  readonly addsStatement?: boolean | undefined;
  /** The index of the error to fix. By default, it is the first. */
  readonly errorIndex?: number | undefined;
}

/**
 * Chooses the edit for a chain that is not a finished proof. The commands, the pages and the
 * language server all ask this function. Every source has passed its edit through `EditGate`.
 */
export async function chooseAdvice(chain: DiagnosedChain, request: AdviceRequest): Promise<Advice> {
  const continuation = once(() => continuationFor(chain, request));
  const nextLine = async (): Promise<OfferedEdit | undefined> => {
    const line = request.plans === 'line' ? (await continuation()).next?.fix : undefined;
    return line && { kind: 'next-line', fix: line };
  };

  const edit =
    chain.status === 'rejected'
      ? await editForRejected(chain, request, nextLine)
      : ((await nextLine()) ?? (await completionFor(chain, request)));
  if (edit === undefined) {
    return { kind: 'none', ...(await continuation()) };
  }

  // Goals would distract from the fix for a false step.
  const showsGoals = stopsShort(chain) || edit.kind === 'next-line';
  return showsGoals ? { ...edit, next: (await continuation()).next } : edit;
}

/** Picks the edit of the smallest size in a range. An error at any size beats a completion. */
export function editAcrossSizes(adviceBySize: readonly Advice[]): OfferedEdit | undefined {
  const edits = adviceBySize.filter((advice) => advice.kind !== 'none');
  return edits.find(({ kind }) => kind !== 'completion') ?? edits[0];
}

/**
 * Returns a search for an edit that completes a valid chain, which takes the place of its goals.
 * Undefined if the chain is finished, or has a planner for its problem.
 */
export function completionSearch(
  chain: CheckedChain,
): (() => Promise<Diagnostic | undefined>) | undefined {
  const request = { searchesFix: true, plans: 'goals' } as const;
  if (chain.status !== 'unfinished' || !wantsUnavailablePlan(chain, request)) {
    return undefined;
  }
  return async () => (await completionFor(chain, request))?.error;
}

/** Plans the open goals, and on request the next line, from the last valid execution. */
async function continuationFor(
  chain: DiagnosedChain,
  { plans, errorIndex = 0 }: AdviceRequest,
): Promise<Continuation> {
  const isWanted = plans === 'line' || (plans === 'goals' && stopsShort(chain));
  return isWanted && errorIndex === 0 ? planAfterHint(chain, { withLine: plans === 'line' }) : {};
}

/** Says how a chain can go on, unless that would contradict the hint for its first error. */
export async function planAfterHint(
  chain: DiagnosedChain,
  request: PlanRequest,
): Promise<Continuation> {
  const continuation = await continuationOf(chain, request);
  const { next, strayLine } = continuation;
  if (chain.status !== 'rejected' || next === undefined) {
    return continuation;
  }
  if (contradicts(next, chain.diagnosis)) {
    return { obstacle: ERROR_FIRST };
  }

  // The added lines would stay above the false step, and would get the blame for it.
  const isStray = strayLine !== undefined && chain.diagnosis.causes[0]?.toRestore === undefined;
  return isStray
    ? { obstacle: `its proof does not lead to line ${strayLine}, so change or delete that line` }
    : continuation;
}

function contradicts({ goals }: NextStep, { diagnostics, causes }: Diagnosis): boolean {
  const { needsChange = false, toRestore } = causes[0] ?? {};
  if (toRestore) {
    return !goals.some(({ kind, process }) => kind === 'restore' && toRestore.includes(process));
  }
  // No added line can lead to an execution that does not exist.
  return needsChange || diagnostics[0].code.startsWith('execution.');
}

/** Chooses between the fix for a rejected chain's error and its next line. */
async function editForRejected(
  chain: ChainWithDiagnosis,
  request: AdviceRequest,
  nextLine: () => Promise<OfferedEdit | undefined>,
): Promise<OfferedEdit | undefined> {
  // If every link is valid, an author who asks for the next line wants to go on, not to edit.
  const lineAtEnd = stopsShort(chain) ? await nextLine() : undefined;
  if (lineAtEnd) {
    return lineAtEnd;
  }

  const fix = await fixFor(chain.diagnosis, request);
  if (fix && !(await addsFirstGap(fix, chain))) {
    return fix;
  }

  // No line could follow a fix that adds a ≈, so such a fix comes only after the next line.
  return (await nextLine()) ?? fix;
}

/** Drops the steps that follow a finished proof, or else repairs the step that has the error. */
async function fixFor(
  diagnosis: Diagnosis,
  { searchesFix, errorIndex = 0 }: AdviceRequest,
): Promise<ErrorEdit | undefined> {
  if (!searchesFix) {
    return undefined;
  }

  const { surplusStepsFix } = await import('./surplus-steps.js');
  const mayHaveSurplus = errorIndex === 0 && !diagnosis.causes[0]?.isBeyondFix;
  const surplus = mayHaveSurplus ? await surplusStepsFix(diagnosis.shown) : undefined;
  if (surplus) {
    return { kind: 'surplus-steps', error: { ...diagnosis.diagnostics[0], ...surplus } };
  }

  const { errorFix } = await import('./error-fix.js');
  const error = await errorFix(diagnosis, errorIndex);
  return error && { kind: 'fix', error };
}

/** Whether a fix would turn the chain into a sketch. */
async function addsFirstGap({ error }: ErrorEdit, { source }: RejectedChain): Promise<boolean> {
  const { makesSketch } = await import('../fix/makes-sketch.js');
  return source !== undefined && makesSketch(source, error.fix.edits);
}

/** Returns the fix that a valid but unfinished text gets if the bound is required of it. */
async function completionFor(
  chain: CheckedChain,
  request: AdviceRequest,
): Promise<ErrorEdit | undefined> {
  if (chain.status !== 'unfinished' || !request.searchesFix || hasOwnGoal(chain)) {
    return undefined;
  }
  if (!wantsMissingStatement(chain, request) && !wantsUnavailablePlan(chain, request)) {
    return undefined;
  }

  const { fixUnderClaim } = await import('./completion.js');
  const error = chain.source && (await fixUnderClaim(chain.source));
  return error && { kind: 'completion', error };
}

/** Whether the author has said what the chain must show, which need not be the bound. */
function hasOwnGoal({ requirements: { claim, from, to } }: CheckedChain): boolean {
  return (claim ?? from ?? to) !== undefined;
}

/** Whether the text lacks a statement, and the author has asked for it to be added. */
function wantsMissingStatement(
  { statements }: CheckedChain,
  { addsStatement = false }: AdviceRequest,
): boolean {
  return addsStatement && statements?.missingStatement() !== undefined;
}

/** Whether the author asks for a plan for another problem than consensus, which has no planner. */
function wantsUnavailablePlan({ model }: CheckedChain, { plans }: AdviceRequest): boolean {
  return plans !== 'nothing' && model?.problem !== undefined && !isPlainConsensus(model.problem);
}
