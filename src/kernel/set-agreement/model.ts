import {
  isWithin,
  MAX_VALUES,
  type Model,
  type ModelFault,
  modelFault,
  type Path,
} from '../model/model.js';

/**
 * The synchronous model for k-set agreement, where k is `agreement`. Inputs are 0 … k. The correct
 * processes must decide at most k distinct values, each of which is some process's input. For k = 1
 * this is consensus.
 */
export interface SetAgreementModel extends Omit<Model, 'values' | 'problem'> {
  readonly agreement: number;
}

/** There are k + 1 input values, and a model allows at most `MAX_VALUES`. */
export const MAX_AGREEMENT = MAX_VALUES - 1;

/** Maximum number of messages per execution, since this checker builds every view. */
export const MAX_MESSAGES = 1_000_000;

/** Why a k-set agreement model is invalid. */
export type SetAgreementModelFault =
  | ModelFault
  | { readonly code: 'simplices.agreement'; readonly path: Path; readonly found: number }
  | { readonly code: 'simplices.model-size'; readonly path: Path; readonly found: number };

/** The model of the underlying executions, which have k + 1 input values. */
export function executionModel({ n, f, rounds, failures, agreement }: SetAgreementModel): Model {
  return { n, f, rounds, ...(failures === undefined ? {} : { failures }), values: agreement + 1 };
}

/** Returns why `model` is invalid, or undefined if it is valid. */
export function setAgreementModelFault(
  model: SetAgreementModel,
): SetAgreementModelFault | undefined {
  const { n, rounds, agreement } = model;
  if (!isWithin(agreement, 1, MAX_AGREEMENT))
    return { code: 'simplices.agreement', path: ['agreement'], found: agreement };
  const fault = modelFault(executionModel(model));
  if (fault) return fault;
  const messages = n * n * rounds;
  return messages > MAX_MESSAGES
    ? { code: 'simplices.model-size', path: ['n'], found: messages }
    : undefined;
}
