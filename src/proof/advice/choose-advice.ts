import { isPlainConsensus } from '../../model/problem/question.js';
import { once } from '../../support/collections/lazy.js';
import type { Diagnostic, Fix } from '../../support/input/diagnostic.js';
import type { CheckedChain, RejectedChain } from '../check/checked-chain.js';
import type { NextStep } from '../next/next-step.js';
import { continuationOf, stopsShort } from '../next/plan-next-step.js';
import type { Diagnosis } from './diagnosis.js';
import type { FixedError } from './error-fix.js';

/** The one edit that an author is offered, or the reason why there is none. */
export type Advice = (
  | { readonly kind: 'fix' | 'surplus-steps' | 'completion'; readonly error: FixedError }
  | { readonly kind: 'next-line'; readonly fix: Fix }
  | {
      readonly kind: 'none';
      /** Why the chain has no next line, in a clause whose subject "it" is the planner. */
      readonly obstacle?: string | undefined;
    }
) & {
  /** The open goals, if they are to be shown too. */
  readonly next?: NextStep | undefined;
};

/** A checked chain, with its diagnosis if it is rejected. */
export type DiagnosedChain =
  Exclude<CheckedChain, RejectedChain> | (RejectedChain & { readonly diagnosis: Diagnosis });

/** Which sources of advice the author may see. Each one takes time, and reveals part of a proof. */
export interface AdviceRequest {
  /** Whether to search for an edit that removes an error. */
  readonly searchesFix: boolean;
  /** How much to say about the way on: nothing, the goals at the end, or also the next line. */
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
  const wayOn = once(() => wayOnFor(chain, request));

  // 1. If every link is valid, an author who asks for the next line wants to go on, not to edit.
  const atEnd = stopsShort(chain) ? await wayOn() : undefined;
  if (atEnd?.kind === 'next-line') {
    return atEnd;
  }

  // 2. A fix for the error.
  const fix = await fixFor(chain, request);
  if (fix && !(await leavesOutLinks(chain, fix.error.fix))) {
    return { ...fix, next: atEnd?.next };
  }

  // 3. The next line before the error. It beats a fix with ≈, after which no line could follow.
  const planned = await wayOn();
  if (planned.kind === 'next-line') {
    return planned;
  }
  if (fix) {
    return { ...fix, next: atEnd?.next };
  }

  // 4. What a valid text still lacks. Otherwise there is no edit, but there may be open goals.
  const completion = await completionFor(chain, request);
  return completion ? { kind: 'completion', error: completion } : planned;
}

/** Returns a chain's first error with the chosen fix, for a page that plans the way on by itself. */
export async function firstErrorWithFix(
  checked: RejectedChain,
  diagnosis: Diagnosis,
): Promise<Diagnostic> {
  const request = { searchesFix: true, plans: 'nothing' } as const;
  const advice = await chooseAdvice({ ...checked, diagnosis }, request);
  return 'error' in advice ? advice.error : diagnosis.diagnostics[0];
}

/** Plans the open goals, and on request the next line, from the last valid execution. */
async function wayOnFor(
  chain: DiagnosedChain,
  { plans, errorIndex = 0 }: AdviceRequest,
): Promise<Advice> {
  const isWanted = plans === 'line' || (plans === 'goals' && stopsShort(chain));
  if (!isWanted || errorIndex > 0) {
    return { kind: 'none' };
  }

  const { next, obstacle } = await continuationOf(chain, { withLine: plans === 'line' });
  return next?.fix ? { kind: 'next-line', fix: next.fix, next } : { kind: 'none', obstacle, next };
}

/** Drops the steps that follow a finished proof, or else repairs the step that has the error. */
async function fixFor(
  chain: DiagnosedChain,
  { searchesFix, errorIndex = 0 }: AdviceRequest,
): Promise<Extract<Advice, { readonly error: FixedError }> | undefined> {
  if (chain.status !== 'rejected' || !searchesFix) {
    return undefined;
  }
  const { diagnosis } = chain;
  if (diagnosis.causes[errorIndex]?.isBeyondFix) {
    return undefined;
  }

  const { surplusStepsFix } = await import('../fix/surplus-steps.js');
  const surplus = errorIndex === 0 ? await surplusStepsFix(diagnosis.shown) : undefined;
  if (surplus) {
    return { kind: 'surplus-steps', error: { ...diagnosis.diagnostics[0], ...surplus } };
  }

  const { errorFix } = await import('./error-fix.js');
  const error = await errorFix(diagnosis, errorIndex);
  return error && { kind: 'fix', error };
}

/** Whether a fix would turn a chain into a sketch. */
async function leavesOutLinks(chain: DiagnosedChain, { edits }: Fix): Promise<boolean> {
  const { makesSketch } = await import('../fix/makes-sketch.js');
  const source = chain.status === 'rejected' ? chain.source : undefined;
  return source !== undefined && makesSketch(source, edits);
}

/** Returns the fix that a valid but unfinished text gets if the bound is required of it. */
async function completionFor(
  chain: DiagnosedChain,
  { searchesFix, addsStatement, plans }: AdviceRequest,
): Promise<FixedError | undefined> {
  if (chain.status !== 'unfinished' || !searchesFix) {
    return undefined;
  }
  const { claim, from, to } = chain.requirements;
  const hasOwnGoal = (claim ?? from ?? to) !== undefined;
  const lacksStatement = addsStatement && chain.statements?.missingStatement() !== undefined;
  // The planner knows only consensus, so for another problem, this is the only advice.
  const { problem } = chain.model;
  const hasNoPlan = plans !== 'nothing' && problem !== undefined && !isPlainConsensus(problem);
  if (hasOwnGoal || !(lacksStatement || hasNoPlan)) {
    return undefined;
  }

  const { fixUnderClaim } = await import('./completion.js');
  return chain.source && fixUnderClaim(chain.source);
}
