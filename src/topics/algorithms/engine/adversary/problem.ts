import type { AlgorithmModel } from '../../../../model/failures/adversary.js';
import type { Predicate } from '../../algorithm/algorithm.js';
import { allowsAnyData } from '../../algorithm/decided-value.js';
import { AlgorithmFaultError, evaluateProperty } from '../../algorithm/fault.js';
import type { Demands } from '../../algorithm/property.js';
import {
  CONSENSUS,
  INTEGRITY,
  nameOfProperty,
  type OwnProperty,
  type Problem,
  type Validity,
} from '../../algorithm/property.js';
import { remoteOf, withRemote } from '../../algorithm/remote-predicate.js';
import {
  customProperties,
  isStandardProperty,
  selectedProperties,
} from '../../algorithm/selected-properties.js';
import { checksOf, propertyOfCheck } from '../runtime/simulator/invariant.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { adversaryOf } from './adversaries.js';

/** A serialisable problem, with its properties given by name. */
export interface NamedProblem {
  readonly properties: readonly string[];
  readonly agreement: number;
  readonly validity: Validity;
  readonly deadline?: readonly number[];
}

export function toNamedProblem({
  properties,
  agreement,
  validity,
  deadline,
}: Problem): NamedProblem {
  const names = properties.map(nameOfProperty);
  return { properties: names, agreement, validity, ...(deadline && { deadline }) };
}

/**
 * The requested properties, plus the invariants of the simulator's algorithm.
 * @throws AlgorithmFaultError if a requested property does not exist
 */
export function problemFor(
  simulator: Simulator,
  {
    properties: names,
    agreement = CONSENSUS.agreement,
    validity,
    uniform = false,
    deadline,
  }: Demands,
): Problem {
  const { algorithm } = simulator;
  const properties = selectedProperties(algorithm, names);
  if (properties.includes(INTEGRITY) && validity !== 'sender')
    throw new AlgorithmFaultError({ code: 'algorithm.property', name: 'integrity', known: [] });
  const invariants = checksOf(algorithm).filter(({ kind }) => kind === 'always');
  const implied = [uniform ? 'uniform' : [], deadline ? 'termination' : []].flat();
  const asked = [...properties, ...implied.filter((name) => !properties.includes(name))]
    .filter((name) => invariants.every((it) => it.name !== name))
    .map((name) => (isStandardProperty(name) ? name : ownProperty(simulator, name)));
  const invariantProperties = invariants.map((it) => propertyOfCheck(it, simulator));
  const model: AlgorithmModel = simulator.model;
  const { defaults, forging } = adversaryOf(model);
  return {
    ...defaults,
    ...(validity && { validity }),
    ...(model.reading === 'booleans' && { reading: model.reading }),
    ...(model.valueNames && { valueNames: model.valueNames.slice(0, model.values ?? 2) }),
    ...(forging && !allowsAnyData(model) && { values: model.values ?? 2 }),
    ...(deadline && { deadline, ignoresEarlyDecisions: !algorithm.early }),
    agreement,
    properties: [...asked, ...invariantProperties],
  };
}

function ownProperty({ algorithm, model }: Simulator, name: string): OwnProperty {
  if (typeof name !== 'string')
    throw new TypeError('"properties" takes names; put always and sometimes in "checks"');
  const custom = customProperties(algorithm);
  const holds = custom.get(name)?.holds;
  if (holds === undefined)
    throw new AlgorithmFaultError({
      code: 'algorithm.property',
      name,
      known: [...custom.keys()],
    });
  // The property gets copies, because it may modify them (by sorting, for example).
  const ask: Predicate = (summary) =>
    evaluateProperty(name, holds, {
      round: model.rounds,
      inputs: [...summary.inputs],
      decisions: [...summary.decisions],
      // A search can ignore the rounds until a property reads them.
      get decidedAfter() {
        return [...summary.decidedAfter!];
      },
      correct: summary.isCorrect.map((_, p) => p).filter((p) => summary.isCorrect[p]),
      isCorrect: [...summary.isCorrect],
      isMessageLost: summary.isMessageLost === true,
    });
  return { name, holds: withRemote(ask, remoteOf(holds)) };
}
