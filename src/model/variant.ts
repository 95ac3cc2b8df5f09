import type { Model } from '../kernel/model/model.js';
import { type AlgorithmModel, failuresName } from './failures/adversary.js';
import { problemFields } from './problem/describe.js';
import { chainProblem } from './problem/problem.js';

/** Whether the model has only crashes and binary inputs. */
export function isBinaryCrashModel(model: Model): boolean {
  return failuresName(model) === 'crash' && (model.values ?? 2) === 2;
}

/** Returns the model without the fields that have default values. */
export function normalizeModel(model: Model): Model {
  const { n, f, rounds = f, failures = 'crash', values = 2 } = model;
  const problem = chainProblem(model.problem);
  return {
    n,
    f,
    rounds,
    ...(failures === 'crash' ? {} : { failures }),
    ...(values === 2 ? {} : { values }),
    ...(problem && { problem }),
  };
}

/** The model as users write it: without defaults, and with an adversary as its `failures`. */
export function writtenModel(model: AlgorithmModel): object {
  return { ...normalizeModel(model), ...(model.adversary && { failures: model.adversary }) };
}

/**
 * Formats a model as in a chain file, `n=4 f=2 rounds=2`, omitting default failures and values.
 * Different models never have the same text.
 */
export function modelText(model: Model, separator = ' '): string {
  const sizes = Object.entries(writtenModel(model)).filter(([key]) => key !== 'problem');
  const problem = problemFields(normalizeModel(model).problem);
  return [...sizes.map(([key, value]) => `${key}=${value}`), ...problem].join(separator);
}

/** Formats a model for use in a sentence: `n=4, f=2, rounds=2`. */
export function describeModel(model: Model): string {
  return modelText(model, ', ');
}

/** A model has f rounds unless it says otherwise. */
export function withRounds(given: Omit<Model, 'rounds'> & Partial<Model>): Model {
  return { ...given, rounds: given.rounds ?? given.f };
}
