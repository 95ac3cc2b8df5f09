import type { Execution } from '../../../../kernel/model/execution.js';
import type { Model } from '../../../../kernel/model/model.js';
import { hasDecidedNull } from '../../algorithm/decided-value.js';
import type { Counterexample, Problem } from '../../algorithm/property.js';
import { CONSENSUS } from '../../algorithm/property.js';
import { customProperties } from '../../algorithm/selected-properties.js';
import { adversaryOf, executionsIn } from '../../engine/adversary/adversaries.js';
import { toNamedProblem } from '../../engine/adversary/problem.js';
import type { ExecutionList } from '../../engine/adversary/rules.js';
import { uncountedAnswer } from '../../engine/counterexample/uncounted-answer.js';
import { languageOf } from '../../engine/runtime/language.js';
import { checksOf } from '../../engine/runtime/simulator/invariant.js';
import type { Simulator } from '../../engine/runtime/simulator/simulator.js';
import type { SearchExtent } from '../../engine/search/extent.js';
import {
  hasCustomProperty,
  hasInvariant,
  isSymmetric,
} from '../../engine/search/products/property-checker.js';
import type { AlgorithmSummary, LoadedAlgorithm, Shortcut, StageResult } from './stage.js';

/** An algorithm, ready to run, and the properties that it must satisfy. */
export interface StageSubject {
  readonly simulator: Simulator;
  readonly problem: Problem;
}

/**
 * The facts about an algorithm from which the policy picks the next stages.
 * @param mayNoticeProxies whether the code could detect the proxies that the `pruned` shortcut puts
 * in its states (`engine/search/values/dead-fields.ts`)
 */
export function algorithmFacts(subject: StageSubject, mayNoticeProxies: boolean): LoadedAlgorithm {
  const { simulator, problem } = subject;
  const { algorithm, model, effects } = simulator;
  // Checks and signatures need whole states, and another process compares its states itself.
  const hasShortcuts =
    languageOf(algorithm).states === 'objects' &&
    !hasInvariant(problem) &&
    !adversaryOf(model).forging?.isSigned;
  const shortcuts: readonly Shortcut[] = mayNoticeProxies ? ['histories'] : ['histories', 'pruned'];
  return {
    name: algorithm.name,
    effects,
    sometimes: checksOf(algorithm).flatMap(({ kind, name }) => (kind === 'sometimes' ? name : [])),
    usesCoin: algorithm.usesCoin === true,
    isEarly: algorithm.early === true,
    shortcuts: hasShortcuts ? shortcuts : [],
    problem: toNamedProblem(problem),
    isSymmetric: isSymmetric(problem),
    isConsensus: isConsensus(problem),
    executions: sufficientList(subject)?.count(),
  };
}

/** @param executions where to look for a result of `decide` that is ignored */
export function algorithmSummary(
  { simulator, problem }: StageSubject,
  executions: Iterable<Execution>,
): AlgorithmSummary {
  const { algorithm, model, effects } = simulator;
  const { properties: checked } = toNamedProblem(problem);
  const unchecked = [...customProperties(algorithm).keys()].filter((it) => !checked.includes(it));
  return {
    ...(unchecked.length > 0 && { unchecked }),
    ...(hasDecidedNull(model) && { decidesNull: true }),
    uncounted: uncountedAnswer(simulator, problem, executions),
    problem: toNamedProblem(problem),
    effects: { ...effects },
    addsMessages: Boolean(adversaryOf(model).forging && algorithm.byzantineMessages),
  };
}

/**
 * At most this many executions are run one by one, unless they are the canonical ones, which leave
 * out redundant crash patterns (`engine/adversary/executions/canonical.ts`).
 */
export const MAX_UNMERGED = 1_000_000;

/**
 * Executions that are enough for a proof, if they can be run in about a minute or are canonical. A
 * custom property or a deadline may hold in the canonical executions and fail in others.
 */
export function sufficientList({ simulator, problem }: StageSubject): ExecutionList | undefined {
  const { canonical, all } = adversaryOf(simulator.model);
  if (canonical && !hasCustomProperty(problem) && !problem.deadline) return canonical;
  return (all?.count() ?? Number.POSITIVE_INFINITY) <= MAX_UNMERGED ? all : undefined;
}

/** Uniform agreement implies agreement. */
function isConsensus({ properties }: Problem): boolean {
  return CONSENSUS.properties.every(
    (it) => properties.includes(it) || (it === 'agreement' && properties.includes('uniform')),
  );
}

/** Whether a few hundred executions take no longer than starting the program. */
export function isSmallModel({ n, rounds }: Model): boolean {
  return n * n * rounds <= 1500;
}

/** The result of an exhaustive search that has found a counterexample. */
export function violatedInSearch(
  { runs, model }: Simulator,
  found: Counterexample,
  coverage: SearchExtent,
): StageResult & { readonly kind: 'violated' } {
  const where = { method: 'exhaustive', coverage, executions: executionsIn(model) } as const;
  return { kind: 'violated', counterexample: found, found: where, runs, extent: coverage };
}
