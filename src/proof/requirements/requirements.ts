import { areForcedApart } from '../../kernel/chain/problem.js';
import type { Accepted, Claim } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import {
  type AgreementProblem,
  type Model,
  modelFault,
  type Path,
} from '../../kernel/model/model.js';
import { type Explanation, explainModelFault } from '../../model/notation/explain-execution.js';
import { briefExecution } from '../../model/notation/notation.js';
import { problemFields } from '../../model/problem/describe.js';
import { chainProblem } from '../../model/problem/problem.js';
import { normalizeModel } from '../../model/variant.js';
import { count, plural } from '../../support/text/count.js';
import type { SuppliedModel } from '../read/model-line.js';
import type { ChainHeader } from '../read/step.js';
import { type ModelOrigins, modelHint } from './model-hint.js';

/**
 * Requirements on a chain besides valid links. Without them, a chain with any model and any ends is
 * accepted for whatever it proves.
 */
export interface ChainRequirements {
  readonly claim?: Claim | undefined;
  /**
   * The given fields must match. The others default to crashes, 2 values and textbook consensus. A
   * chain that states no problem is checked for this one.
   */
  readonly model?: Partial<Model> | undefined;
  /** Whether `model` has only the rounds, and leaves the failures and the problem to the chain. */
  readonly asksOnlyRounds?: boolean | undefined;
  /** Like `model.problem`, but without a requirement on the rest of the model. */
  readonly problem?: AgreementProblem | undefined;
  /**
   * Whether the required n replaces the one in the model line. A chain whose executions have
   * another fixed size is still rejected for its model.
   */
  readonly replacesN?: boolean | undefined;
  /**
   * Whether a chain may state any rounds. If it states none, it gets those of the whole bound.
   * @internal
   */
  readonly leavesRoundsOpen?: boolean | undefined;
  /**
   * Whether a chain for fewer rounds than the model has is checked all the same. It then proves too
   * little, which is for `judge` to say.
   * @internal
   */
  readonly allowsFewerRounds?: boolean | undefined;
  /**
   * The options that set the fields of the model, so that an error can say which one to change.
   * @internal
   */
  readonly origins?: ModelOrigins | undefined;
  /** Whether a bound for crashes must also hold for Byzantine failures. */
  readonly isByzantine?: boolean | undefined;
  readonly from?: Execution | undefined;
  readonly to?: Execution | undefined;
  /** Every link must name its witness. */
  readonly witnesses?: boolean | undefined;
  /** Minimum number of links, not counting links between equal executions. */
  readonly links?: number | undefined;
  /** Maximum number of links. */
  readonly mostLinks?: number | undefined;
  /** All executions, from the first to the last. */
  readonly executions?: readonly Execution[] | undefined;
  /**
   * The last execution must have the same inputs and lost messages as this one. It is the answer to
   * an exercise, so diagnostics never reveal it.
   */
  readonly lastMessages?: Execution | undefined;
}

/** What `check` requires of a file if the user states nothing. @internal */
export const DEFAULT_REQUIREMENTS: ChainRequirements = { leavesRoundsOpen: true };

/** Whether a chain is meant to prove the bound, because the user has not asked for less. */
export function asksForBound({ claim, from, to }: ChainRequirements): boolean {
  return claim !== 'similar' && !(from && to);
}

/** A requirement that a chain misses, even though its links may be valid. */
export type RequirementFault = {
  readonly path: Path;
  /** Replaces the usual words for its code. */
  readonly explanation?: Explanation;
} & (
  | { readonly code: 'claim.model'; readonly key: keyof Model; readonly found: Model }
  | {
      readonly code: 'claim.start' | 'claim.end';
      readonly wanted: Execution;
      readonly found: Execution;
    }
  | {
      readonly code: 'claim.execution';
      readonly index: number;
      /** Undefined if it is the answer to an exercise. */
      readonly wanted: Execution | undefined;
      readonly found: Execution;
    }
  | { readonly code: 'claim.witness'; readonly link: number }
  | { readonly code: 'claim.links'; readonly found: number }
  | { readonly code: 'claim.gap'; readonly obstacle?: string }
  /** A sketch requires a chain for each of its gaps. */
  | ({ readonly code: 'chain.not-connected' } & Explanation)
);

/** What a chain with these ends proves: the bound if validity forces different decisions. */
export function claimOf(model: Model, start: Execution, end: Execution): Claim {
  return areForcedApart(model, start, end) ? 'bound' : 'similar';
}

/** Whether validity would force different decisions at these ends under another condition. */
export function provesBoundUnder(
  validity: AgreementProblem['validity'],
  { model, start, end }: Pick<Accepted, 'model' | 'start' | 'end'>,
): boolean {
  const other = { ...model, problem: { validity } };
  return !modelFault(other) && areForcedApart(other, start, end);
}

/** The options of `checkChain` that give its requirements. Some depend on the chain's model. */
export interface RequirementOptions {
  readonly requirements?: ChainRequirements | undefined;
  /** Replaces the n in the model line. Unlike `replacesN`, it does so even if it does not fit. */
  readonly replacementN?: number | undefined;
  /**
   * What happens if the text states another problem than the requirements. By default, that is a
   * fault. Without a required model, `text` uses the text's problem. `requirements` always uses
   * theirs.
   */
  readonly problemFrom?: 'text' | 'requirements' | undefined;
  /** The required ends, for a caller that has only their names. */
  readonly ends?: ((model: Model) => Pick<ChainRequirements, 'from' | 'to'>) | undefined;
}

/** What the question supplies if a chain's model line lacks it. */
export function suppliedModel({
  requirements = {},
  replacementN,
}: RequirementOptions): SuppliedModel {
  const { problem: stated, ...size } = requirements.model ?? {};
  const problem = chainProblem(stated ?? requirements.problem);
  const n = replacementN ?? (requirements.replacesN ? size.n : undefined);
  const replacement = n !== undefined && { n, replacesN: true };
  const defaultProblem = requirements.problem ?? stated;
  const claimsWholeBound = requirements.claim === 'bound' && size.rounds === undefined;
  const wholeBound = (requirements.leavesRoundsOpen || claimsWholeBound) && {
    defaultsToWholeBound: true,
  };
  return { ...size, ...(problem && { problem }), ...replacement, defaultProblem, ...wholeBound };
}

/** The model in which a chain is checked and the requirements on it, given its own model. */
export function settleQuestion(
  { requirements = {}, problemFrom, ends }: RequirementOptions,
  { model: stated, isPartial }: ChainHeader,
): { readonly model: Model; readonly requirements: ChainRequirements } {
  const { problem: _, ...size } = stated;
  const imposed = {
    ...size,
    ...(requirements.model?.problem && { problem: requirements.model.problem }),
  };
  // A model that the problem does not fit is not the required model, and is rejected as such.
  const model = problemFrom !== 'requirements' ? stated : modelFault(imposed) ? size : imposed;
  // An n that only completes the model line asks nothing of the line's other fields.
  const asksOnlyN = isPartial && Object.keys(requirements.model ?? {}).join() === 'n';
  const keepsOtherFields = asksOnlyN || requirements.asksOnlyRounds;
  return {
    model,
    requirements: {
      ...requirements,
      ...(keepsOtherFields && { model: { ...stated, ...requirements.model } }),
      ...(problemFrom === 'text' && !requirements.model && { problem: undefined }),
      ...ends?.(model),
    },
  };
}

/** Finds the first field in which the model differs from the required one. */
export function modelMismatch(
  found: Model,
  requirements: ChainRequirements,
): RequirementFault | undefined {
  const [own, asked] = [withDefaults(found), withDefaults(requiredOf(found, requirements))];
  const key = KEYS.find((it) => asked[it] !== undefined && asked[it] !== own[it]);
  return key && { code: 'claim.model', path: [key], key, found };
}

function requiredOf(found: Model, requirements: ChainRequirements): Partial<Model> {
  const { model = found, problem, leavesRoundsOpen, allowsFewerRounds } = requirements;
  const hasFewerRounds = found.rounds < (model.rounds ?? 0);
  const keepsRounds = leavesRoundsOpen || (allowsFewerRounds && hasFewerRounds);
  return {
    ...model,
    ...(problem && { problem }),
    ...(keepsRounds && { rounds: found.rounds }),
  };
}

function withDefaults(model?: Partial<Model>) {
  const problem = problemFields(model?.problem ?? { validity: 'weak' }).join(' ');
  return { failures: 'crash', values: 2, ...model, problem };
}

const KEYS = ['n', 'f', 'rounds', 'failures', 'values', 'problem'] as const;

export const NO_GAPS = 'gaps are not allowed here, so write out every link of this step';

/** @param noProof why the required model has no proof, if that is known */
export function explainRequirement(
  fault: RequirementFault,
  requirements: ChainRequirements,
  first = 0,
  noProof?: string,
): Explanation {
  if (fault.explanation) return fault.explanation;
  switch (fault.code) {
    case 'claim.model': {
      const { key } = fault;
      const [found, wanted] = [
        normalizeModel(fault.found),
        requiredOf(fault.found, requirements),
      ].map((it) => (key === 'problem' ? '' : `${key}=`) + withDefaults(it)[key]);
      const required = { ...fault.found, ...requirements.model };
      const invalid = modelFault(required);
      const reason = invalid && explainModelFault(invalid, required).message;
      return {
        message: `this chain is for ${found}, but ${wanted} is required`,
        hint: reason
          ? `require a valid model (${reason})`
          : modelHint(key, { found: found!, wanted: wanted! }, requirements.origins, noProof),
      };
    }
    case 'claim.start':
    case 'claim.end': {
      const verb = fault.code === 'claim.start' ? 'starts' : 'ends';
      const [found, wanted] = [fault.found, fault.wanted].map((it) => briefExecution(it, first));
      return { message: `the chain ${verb} at ${found}, not at ${wanted}` };
    }
    case 'claim.execution':
      return { message: executionText(fault.index, fault.found, fault.wanted, first) };
    case 'claim.witness':
      return {
        message: `link ${fault.link} does not name its witness`,
        hint: `after the ~, name a process with the same view in both, as in "~p${first + 1}"`,
      };
    case 'claim.links':
      return { message: linksText(fault.found, requirements) };
    case 'claim.gap': {
      const why = fault.obstacle ? `, because ${fault.obstacle}` : '';
      return { message: `this ellipsis leaves out links${why}`, hint: NO_GAPS };
    }
    case 'chain.not-connected':
      return { message: fault.message, ...(fault.hint && { hint: fault.hint }) };
  }
}

function executionText(
  index: number,
  found: Execution,
  wanted: Execution | undefined,
  first: number,
): string {
  const name = `execution ${index + 1}`;
  return wanted === undefined
    ? `${name}, ${briefExecution(found, first)}, does not differ from the previous one ` +
        'in the way that the exercise requires'
    : `${name} is ${briefExecution(found, first)}, not ${briefExecution(wanted, first)}`;
}

function linksText(found: number, { links = 0, mostLinks = 0 }: ChainRequirements): string {
  return found < links
    ? `the chain has ${count(found, 'link')} between different executions, ` +
        `but at least ${links} ${plural(links, 'is', 'are')} required`
    : `the chain has ${count(found, 'link')}, but at most ${mostLinks} ` +
        `${plural(mostLinks, 'is', 'are')} allowed`;
}
