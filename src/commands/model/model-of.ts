import {
  type Failures,
  type Model,
  type ModelFault,
  modelFault,
} from '../../kernel/model/model.js';
import {
  type AlgorithmFailures,
  type AlgorithmModel,
  failureFields,
  failuresName,
} from '../../model/failures/adversary.js';
import { explainModelFault } from '../../model/notation/explain-execution.js';
import { normalizeModel } from '../../model/variant.js';
import { notProvable } from '../../similarity/generate/provable.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { CommandError } from '../framework/command-error.js';

/* The model that parsed options describe. The library uses this too, so it has no commander. */

/** The model options from the command line. */
export interface ModelOptions {
  readonly processes: number;
  readonly faulty: number;
  readonly rounds?: number | undefined;
  readonly failures?: Failures | undefined;
  readonly values?: number | undefined;
}

/** The model options of a command whose input can supply those that are missing. */
export type StatedModel = { readonly [Key in keyof ModelOptions]?: ModelOptions[Key] | undefined };

/** The model options of a command that runs an algorithm. */
export interface AlgorithmModelOptions extends Omit<ModelOptions, 'failures'> {
  readonly failures?: AlgorithmFailures | undefined;
}

/** The options `O`, in which `failures` may also be `lying`, meaning Byzantine. */
export type OrByzantine<O> = Omit<O, 'failures'> & {
  readonly failures?: Failures | 'lying' | undefined;
};

/** The n that a command uses if nothing else gives one: the smallest for which the bound holds. */
export function impliedProcesses(faulty: number | undefined): number | undefined {
  return faulty === undefined ? undefined : faulty + 2;
}

/** Names the -n that works, if an error is in a model with too few processes for its rounds. */
export function withProcessesHint(diagnostic: Diagnostic, model: Model): Diagnostic {
  const { n, f, rounds, problem } = model;
  if (problem || failuresName(model) !== 'crash' || rounds > f || n >= rounds + 2)
    return diagnostic;
  const hints = [diagnostic.hint ?? [], `for f=${f}, use -n ${impliedProcesses(f)}`];
  return { ...diagnostic, hint: hints.flat().join('; ') };
}

/** The model that the options describe. @throws CommandError if there is no such model */
export function modelOf(options: ModelOptions): Model {
  const { processes: n, faulty: f, rounds = f, failures = 'crash', values = 2 } = options;
  const model = normalizeModel({ n, f, rounds, failures, values });
  const fault = modelFault(model);
  if (fault) throw modelError(fault, model);
  return model;
}

/** Like `modelOf`, for any failures that an algorithm can be run with. */
export function algorithmModelOf(options: AlgorithmModelOptions): AlgorithmModel {
  const { adversary, failures } = failureFields(failuresName(options));
  return { ...modelOf({ ...options, failures }), ...(adversary && { adversary }) };
}

/**
 * The options for a chain, or undefined if they select the proof that Byzantine agreement needs n >
 * 3f. Byzantine failures select that proof unless n > 3f and -r is given, without --algorithm or
 * --agreement. In that case the crash chain is used, because a Byzantine process can also crash.
 * @throws CommandError if that many rounds are enough for Byzantine failures
 */
export function asChainOptions<O extends OrByzantine<Omit<StatedModel, 'values'>>>(given: O) {
  const { failures, ...others } = given;
  if (failures !== 'lying') return { ...others, failures: failures as Failures | undefined };
  const { processes, faulty, rounds } = given;
  if (processes === undefined || faulty === undefined || rounds === undefined) return undefined;
  if (processes <= 3 * faulty || 'algorithm' in given || 'agreement' in given) return undefined;
  const model = modelOf({ processes, faulty, rounds });
  const whyNotProvable = notProvable({ ...model, ...failureFields('byzantine') });
  if (whyNotProvable) throw new CommandError(whyNotProvable);
  return { ...others, failures: undefined };
}

export function modelError(fault: ModelFault, model: Model): CommandError {
  return new CommandError({ code: fault.code, at: undefined, ...explainModelFault(fault, model) });
}

/** The options that describe a model, as in `-n 4 -f 2 --values 3`. Defaults are left out. */
export function modelArguments(model: Model): string {
  const { n, f, rounds, values } = model;
  const failures = failuresName(model);
  return [
    `-n ${n} -f ${f}`,
    ...(rounds === f ? [] : [`-r ${rounds}`]),
    ...(failures === 'crash' ? [] : [`--failures ${failures}`]),
    ...(values === undefined || values === 2 ? [] : [`--values ${values}`]),
  ].join(' ');
}
