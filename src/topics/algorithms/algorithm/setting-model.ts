import {
  type AgreementProblem,
  deadlineFault,
  isWithin,
  MAX_ROUNDS,
  type Model,
  type ModelFault,
  modelFault,
} from '../../../kernel/model/model.js';
import {
  type AlgorithmFailures,
  type AlgorithmModel,
  type Forge,
  failureFields,
  failuresName,
  isByzantine,
} from '../../../model/failures/adversary.js';
import type { ProblemChoice } from '../../../model/problem/problem.js';
import { questionOf, statedProblem } from '../../../model/problem/question.js';
import { normalizeModel } from '../../../model/variant.js';
import type { Algorithm } from './algorithm.js';
import { describe, ReturnedPromise, safeSnippet } from './describe.js';
import { type AlgorithmFault, AlgorithmFaultError, type Unjudged } from './fault.js';
import { isStandardProperty, selectedProperties } from './selected-properties.js';

/** n, f or the number of rounds is out of range. */
export interface NoModel {
  readonly kind: 'no-model';
  readonly fault: ModelFault;
}

/** The setting in which an algorithm is checked. */
export interface Setting {
  readonly n: number;
  readonly f: number;
  /** The number of rounds to run. Default: the algorithm's own. */
  readonly rounds?: number | undefined;
  /**
   * Default: crashes. Unlike a `Model`, a setting also allows `byzantine` and `clean-crash`. The
   * type `Setting & Pick<Model, 'failures'>` excludes them.
   */
  readonly failures?: AlgorithmFailures | undefined;
  /** The number of possible input values. Default: `agreement` + 1, so 0 and 1 for consensus. */
  readonly values?: number | undefined;
  /** Strings that `decide` may return instead of 0, 1, …, such as `['RETREAT', 'ATTACK']`. */
  readonly valueNames?: readonly string[] | undefined;
  readonly agreement?: number | undefined;
  /** The common coin in [0, 1), for a randomised algorithm. Default: a fixed set of coins. */
  readonly coin?: number | undefined;
  /** With Byzantine failures: which messages a search tries. Default: `well-formed`. */
  readonly forge?: Forge | undefined;
  /**
   * With Byzantine failures: whether a record with a field `signer` is a signature by that process,
   * which no other process can make. Default: false.
   */
  readonly signatures?: boolean | undefined;
}

/** The selected problem. A setting that is copied from a model has the model's fields instead. */
interface Selection
  extends Pick<AlgorithmModel, 'customProperty' | 'isBroadcast' | 'reading' | 'statedProblem'>,
    ProblemChoice {
  readonly properties?: readonly string[] | undefined;
}

/**
 * The model in which an algorithm is checked. `rounds` overrides the algorithm's own round count.
 */
export function modelOf(
  algorithm: Algorithm,
  setting: Setting & Selection,
): AlgorithmModel | NoModel | Unjudged {
  const { adversary, ...plain } = modelWith(setting, setting.rounds ?? 0);
  const selected = selectedProperties(algorithm, setting.properties);
  const { customProperty = selected.find((name) => !isStandardProperty(name)) } = setting;
  const { statedProblem: stated = problemStatedIn(setting, selected) } = setting;
  const hasOwnPredicate = customProperty !== undefined || Boolean(algorithm.checks);
  const model = {
    ...normalizeModel(plain),
    ...(adversary && { adversary }),
    ...forgeryFields(setting),
    ...(customProperty !== undefined && { customProperty }),
    ...(stated && { statedProblem: stated }),
    ...((setting.isBroadcast || setting.validity === 'sender') && { isBroadcast: true as const }),
    ...(setting.valueNames && { valueNames: setting.valueNames }),
    ...(hasOwnPredicate && { keepsNames: true as const }),
    ...(setting.reading && { reading: setting.reading }),
  };
  const fault = modelFault(model) ?? deadlineFault(setting.deadline, model.failures);
  if (fault) return { kind: 'no-model', fault };
  const unsupported = sizeFault(algorithm, model);
  if (unsupported) return { kind: 'faulty', fault: unsupported };
  const own = setting.rounds ?? ownRounds(algorithm, model.n, model.f);
  return typeof own === 'number' ? { ...model, rounds: own } : { kind: 'faulty', fault: own };
}

/** Selecting the property `uniform` makes a stated problem uniform too. */
function problemStatedIn(
  setting: Setting & ProblemChoice,
  properties: readonly string[],
): AgreementProblem | undefined {
  const { validity, uniform, deadline } = setting;
  const failures = failuresName(setting);
  const problem = statedProblem(questionOf({ validity, uniform, deadline, failures }));
  return problem && properties.includes('uniform') ? { ...problem, uniform: true } : problem;
}

/** The setting's model, with the given number of rounds instead of its own. */
export function modelWith(setting: Setting, rounds: number): AlgorithmModel {
  const { n, f, agreement = 1, values = agreement + 1 } = setting;
  const failures = failureFields(failuresName(setting));
  return { n, f, rounds, ...failures, values, ...forgeryFields(setting) };
}

/** Defaults are left out, so that equal models have equal fields. */
function forgeryFields(setting: Setting): Pick<AlgorithmModel, 'forge' | 'signatures'> {
  const { forge = 'well-formed', signatures } = setting;
  if (!isByzantine(setting)) return {};
  return { ...(forge !== 'well-formed' && { forge }), ...(signatures && { signatures }) };
}

function sizeFault(algorithm: Algorithm, { n, f }: Model): AlgorithmFault | undefined {
  const code = 'algorithm.size';
  try {
    const answer = algorithm.supportsSize ? algorithm.supportsSize(n, f) : true;
    if (answer === true) return undefined;
    const needs =
      typeof answer === 'string' ? ` because it requires ${safeSnippet(() => answer)}` : '';
    const reason = `${algorithm.name} does not support n=${n}, f=${f}${needs}`;
    const isDeclined = answer === false || typeof answer === 'string';
    return { code, reason, ...(!isDeclined && { isUnanswered: true }) };
  } catch (error) {
    if (error instanceof AlgorithmFaultError) return error.fault;
    const reason = `supportsSize(${n}, ${f}) throws ${describe(error)}`;
    return { code, reason, isUnanswered: true };
  }
}

function ownRounds(algorithm: Algorithm, n: number, f: number): number | AlgorithmFault {
  try {
    const found: unknown = algorithm.rounds(n, f);
    return typeof found === 'number' && isWithin(found, 0, MAX_ROUNDS)
      ? found
      : { code: 'algorithm.rounds', found: describe(found) };
  } catch (error) {
    if (error instanceof AlgorithmFaultError) return error.fault;
    const found =
      error instanceof ReturnedPromise ? error.message : `an exception: ${describe(error)}`;
    return { code: 'algorithm.rounds', found };
  }
}
