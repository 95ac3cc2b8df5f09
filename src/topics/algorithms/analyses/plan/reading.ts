/*
 * Two results of `decide` mean different things in different algorithms. A job first takes them as
 * plain data, and starts again with a `reading` in its model if that turns out to be wrong.
 *
 * Where any data may be decided, `false` may mean "the sender is faulty". It stands for 0 if the
 * algorithm never decides a number. Validity can tell the difference. Under the reading
 * `booleans`, deciding a number is a fault, so a proof shows that there is none. A counterexample
 * under that reading is one whatever the booleans mean.
 *
 * With Byzantine failures, `null` may come from a forged message, and then violates validity. It
 * means "no decision" if the algorithm also returns it when nothing fails.
 */

import type { AlgorithmModel } from '../../../../model/failures/adversary.js';
import { allInputs } from '../../../../model/failures/every-execution.js';
import { allPropose } from '../../../../model/failures/omissions.js';
import type { Work } from '../../../../support/work.js';
import { COINS } from '../../algorithm/coin.js';
import { allowsAnyData, hasDecidedNull } from '../../algorithm/decided-value.js';
import type { Unjudged } from '../../algorithm/fault.js';
import { namedValue } from '../../algorithm/named-value.js';
import { INTEGRITY, type Violation } from '../../algorithm/property.js';
import { selectedProperties } from '../../algorithm/selected-properties.js';
import type { RunSetting } from '../../algorithm/setting.js';
import { Instances } from '../../engine/runtime/instances.js';
import type { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { withInstances } from './follow-plan.js';

interface JobResult {
  readonly kind: string;
}

/** Maximum number of failure-free executions in which to look for `null`. */
const MAX_EXECUTIONS = 128;

/** The reading with which to repeat a job, or undefined if its result stands. */
export function* nextReading(
  given: Simulator,
  setting: RunSetting,
  result: JobResult,
  violations: readonly Violation[],
): Work<AlgorithmModel['reading']> {
  const model: AlgorithmModel = given.model;
  if (model.reading === 'booleans' && rejectsNumber(result)) return 'mixed';
  if (model.reading) return undefined;
  if (allowsAnyData(model)) {
    if (violations.some(isInvalidBoolean)) return 'booleans';
    return result.kind === 'faulty'
      ? undefined
      : yield* integrityReading(given, setting, violations);
  }
  if (rejectedDecision(result) === 'null') return 'nullable';
  if (!hasDecidedNull(model)) return undefined;
  return rejectedDecision(yield* runSeparately(given, setting, runWithoutFailures)) === 'null'
    ? 'nullable'
    : undefined;
}

/** Integrity takes everything but a number for SF, so without numbers it is never violated. */
function* integrityReading(
  given: Simulator,
  setting: RunSetting,
  violations: readonly Violation[],
): Work<AlgorithmModel['reading']> {
  const selected = selectedProperties(given.algorithm, setting.properties);
  if (!selected.includes(INTEGRITY)) return undefined;
  const { kind } = yield* runSeparately(given, setting, kindOfDecisions);
  return kind === 'booleans' || (kind === 'valueless' && violations.length === 0)
    ? kind
    : undefined;
}

function runSeparately(
  given: Simulator,
  setting: RunSetting,
  job: (simulator: Simulator) => Work<JobResult>,
): Work<JobResult> {
  return withInstances(new Instances(given, setting), 'separate', (it) =>
    job(it.withCoin(() => setting.coin ?? COINS[0])),
  );
}

/** The setting for another job with the same reading. */
export function withReading<Setting>(
  setting: Setting,
  { reading }: Partial<AlgorithmModel>,
): Setting {
  return { ...setting, reading };
}

/** Whether a job has ended because a process decides a number. */
export function rejectsNumber(result: JobResult): boolean {
  return Number.isFinite(Number(rejectedDecision(result)));
}

function rejectedDecision(result: JobResult): string | undefined {
  const fault = result.kind === 'faulty' ? (result as Unjudged).fault : undefined;
  return fault?.code === 'algorithm.decision' ? fault.found : undefined;
}

function isInvalidBoolean(violation: Violation): boolean {
  return violation.property === 'validity' && typeof violation.value === 'boolean';
}

/** Whether the processes decide booleans when nothing fails, or else no number at all. */
function* kindOfDecisions(simulator: Simulator): Work<JobResult> {
  const trial = simulator.runOnce(allPropose(simulator.model.n, 1));
  yield simulator.runs;
  if (trial.kind !== 'ran') return { kind: 'ran' };
  const { valueNames }: AlgorithmModel = simulator.model;
  const types = trial.decisions.map(
    (it) => typeof (namedValue(it?.value, valueNames) ?? it?.value),
  );
  if (types.includes('boolean')) return { kind: 'booleans' };
  return { kind: types.includes('number') ? 'ran' : 'valueless' };
}

function* runWithoutFailures(simulator: Simulator): Work<JobResult> {
  const { n, values = 2 } = simulator.model;
  for (const inputs of allInputs(n, values)) {
    const trial = simulator.runOnce({ inputs, crashes: [] });
    if (trial.kind === 'faulty' || simulator.runs >= MAX_EXECUTIONS) return trial;
    yield simulator.runs;
  }
  return { kind: 'ran' };
}
