import { type AlgorithmModel, failuresName } from '../../../model/failures/adversary.js';
import type { Demands } from './property.js';
import type { Setting } from './setting-model.js';

/** The options that determine what happens in an execution, and how it is checked. */
export interface RunSetting extends Setting, Demands {
  /**
   * Whether to assume that data outside the processes' states, such as a cache, never affects the
   * algorithm. This skips the check for such data, and the verdict says so. Default: false.
   */
  readonly assumeStateless?: boolean | undefined;
  /** The `PYTHONHASHSEED` of a Python program, which orders its sets of strings. Default: 0. */
  readonly hashSeed?: number | undefined;
}

/**
 * Something for every option. Whatever passes a setting on has this type, so a new option does not
 * compile until it reaches the confirming run, the JSON and the "Reproduce" line.
 */
export type ForEachOption<T> = Readonly<Record<keyof RunSetting, T>>;

/** A setting that mentions every option, as one plain value. */
export type FullSetting = RunSetting & ForEachOption<unknown>;

/** The setting of a result: what was asked for, with the size, coin and seed that were used. */
export function settingOf(
  asked: Partial<RunSetting>,
  {
    model,
    coin,
    hashSeed = asked.hashSeed,
  }: Pick<RunSetting, 'coin' | 'hashSeed'> & { readonly model: AlgorithmModel },
): FullSetting {
  const { n, f, rounds, values = 2, valueNames, forge, signatures } = model;
  const { properties, agreement = 1, validity, uniform, deadline, assumeStateless } = asked;
  return {
    n,
    f,
    rounds,
    failures: failuresName(model),
    forge,
    signatures,
    values,
    valueNames,
    agreement,
    validity,
    uniform,
    deadline,
    properties,
    coin,
    assumeStateless,
    hashSeed,
  };
}

/** Python takes no larger `PYTHONHASHSEED`. */
export const MAX_HASH_SEED = 2 ** 32 - 1;
