import type { Work } from '../../../../support/work.js';
import type { Unjudged } from '../../algorithm/fault.js';
import { nondeterminism } from '../../algorithm/fault.js';
import type { Outcome } from '../../algorithm/outcome.js';
import type { Discarded, Instances } from '../runtime/instances.js';
import { varyingText } from '../runtime/plain-program.js';
import type { Trial } from '../runtime/simulator/simulator.js';
import { Simulator } from '../runtime/simulator/simulator.js';

/**
 * Explains a violation that only occurs because a variable, such as a random key, gets a new value
 * in each instance of the program. Its author most likely expects all processes to have the same.
 */
export function* varyingFault(
  instances: Instances,
  { outcome, coin }: { readonly outcome: Outcome; readonly coin?: number | undefined },
): Work<Unjudged | undefined> {
  const variable = instances.varyingVariable();
  if (variable === undefined) return undefined;
  const inOneInstance = function* (): Work<Trial | Discarded> {
    const opened = instances.open({ mode: 'watched', known: {} });
    yield 0;
    return opened instanceof Simulator
      ? opened.withCoin(() => coin).observe(outcome.execution)
      : opened;
  };
  const trial = yield* instances.runChecked(inOneInstance());
  instances.close();
  if (trial.kind !== 'ran' || !nondeterminism(outcome, trial)) return undefined;
  const reason = `the decisions depend on ${variable}: ${varyingText('it')}`;
  const hint = `give ${variable} a fixed value, or pass it to the other processes in a message`;
  return { kind: 'faulty', fault: { code: 'algorithm.side-effect', reason, hint } };
}
