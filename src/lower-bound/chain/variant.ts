import type { Model } from '../../kernel/model/model.js';
import { type AlgorithmModel, failuresName } from '../failures/adversary.js';

/** Whether the model has only crashes and binary inputs. */
export function isBinaryCrashModel(model: Model): boolean {
  return failuresName(model) === 'crash' && (model.values ?? 2) === 2;
}

/** Returns the model without the fields that have default values. */
export function normalizeModel({ n, f, rounds, failures = 'crash', values = 2 }: Model): Model {
  return {
    n,
    f,
    rounds,
    ...(failures === 'crash' ? {} : { failures }),
    ...(values === 2 ? {} : { values }),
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
  return Object.entries(writtenModel(model))
    .map(([key, value]) => `${key}=${value}`)
    .join(separator);
}

/** Formats a model for use in a sentence: `n=4, f=2, rounds=2`. */
export function modelWords(model: Model): string {
  return modelText(model, ', ');
}
