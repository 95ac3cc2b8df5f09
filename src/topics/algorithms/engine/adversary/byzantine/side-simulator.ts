import type { Algorithm } from '../../../algorithm/algorithm.js';
import { COINS, withCoin } from '../../../algorithm/coin.js';
import type { RunSetting } from '../../../algorithm/setting.js';
import { modelOf } from '../../../algorithm/setting-model.js';
import { adapted } from '../../runtime/guarded.js';
import { languageOf } from '../../runtime/language.js';
import type { Recorder } from '../../runtime/recorder.js';
import { Simulator } from '../../runtime/simulator/simulator.js';

/**
 * A simulator for runs that can only add a note to a result. It does not watch for module state,
 * such as a count of rejected messages. Returns undefined if the setting has no model.
 */
export function sideSimulator(
  algorithm: Algorithm,
  setting: RunSetting,
  recorder: Recorder | undefined,
): Simulator | undefined {
  const adaptedAlgorithm = adapted(algorithm, setting);
  const model = modelOf(adaptedAlgorithm, setting);
  if ('kind' in model) return undefined;
  const { code } = languageOf(adaptedAlgorithm);
  if (code.kind === 'external') code.prepare({ assumeStateless: true });
  const algorithmWithCoin = withCoin(adaptedAlgorithm, () => setting.coin ?? COINS[0]);
  return new Simulator(algorithmWithCoin, model, recorder, { unchecked: 'waived' });
}
