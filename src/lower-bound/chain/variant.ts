import type { Model } from '../../kernel/model/model.js';

/** Are failures crashes and inputs binary, as in the slides? */
export function isBinaryCrashModel({ failures = 'crash', values = 2 }: Model): boolean {
  return failures === 'crash' && values === 2;
}

/** The same model; what is as in the slides is left out. */
export function normalizeModel({ n, f, rounds, failures = 'crash', values = 2 }: Model): Model {
  return {
    n,
    f,
    rounds,
    ...(failures === 'crash' ? {} : { failures }),
    ...(values === 2 ? {} : { values }),
  };
}

/**
 * A model as it stands at the head of a chain: `n=4 f=2 rounds=2`, and what is not as in the
 * slides. No other model has the same text.
 */
export function modelText(model: Model, separator = ' '): string {
  return Object.entries(normalizeModel(model))
    .map(([key, value]) => `${key}=${value}`)
    .join(separator);
}

/** The same within a sentence: `n=4, f=2, rounds=2`. */
export function modelWords(model: Model): string {
  return modelText(model, ', ');
}
