import type { Algorithm, Predicate } from '../algorithm/algorithm.js';
import { answerOf, NoAnswer } from '../algorithm/fault.js';
import {
  CONSENSUS,
  DEMANDS,
  type Demand,
  nameOfProperty,
  type OwnProperty,
  type Problem,
  type Validity,
} from '../algorithm/property.js';
import { checksOf, propertyOfCheck } from './invariant.js';
import type { Simulator } from './simulator.js';

/** What the caller demands of an algorithm. What is left out is as in consensus. */
export interface Demands {
  /** Names of standard properties, or of the algorithm's custom properties. */
  readonly properties?: readonly (Demand | (string & {}))[] | undefined;
  /** This many different values may be decided. */
  readonly agreement?: number | undefined;
  readonly validity?: Validity | undefined;
}

/** A problem by the names of its properties: data that can be sent and written. */
export interface NamedProblem {
  readonly properties: readonly string[];
  readonly agreement: number;
  readonly validity: Validity;
}

export function named({ properties, agreement, validity }: Problem): NamedProblem {
  return { properties: properties.map(nameOfProperty), agreement, validity };
}

/**
 * The requested properties, and the invariants of the simulator's algorithm.
 * @throws NoAnswer where the algorithm has no property of such a name
 */
export function problemFor(
  simulator: Simulator,
  {
    properties = ['agreement', 'validity', 'termination'],
    agreement = CONSENSUS.agreement,
    validity = CONSENSUS.validity,
  }: Demands,
): Problem {
  const { algorithm } = simulator;
  const invariants = checksOf(algorithm).filter(({ kind }) => kind === 'always');
  const asked = properties
    .filter((name) => invariants.every((it) => it.name !== name))
    .map((name) => DEMANDS.find((it) => it === name) ?? ownProperty(algorithm, name));
  const brought = invariants.map((it) => propertyOfCheck(it, simulator));
  return { agreement, validity, properties: [...asked, ...brought] };
}

function ownProperty({ properties = {} }: Algorithm, name: string): OwnProperty {
  if (typeof name !== 'string')
    throw new TypeError('"properties" takes names; put always and sometimes in "checks"');
  const holds = Object.hasOwn(properties, name) ? properties[name] : undefined;
  if (holds === undefined)
    throw new NoAnswer({ code: 'algorithm.property', name, known: Object.keys(properties) });
  const ask: Predicate = ({ inputs, decisions, isCorrect, ...rest }) => {
    // It gets lists of its own: it may sort them, say.
    const lists = { inputs: [...inputs], decisions: [...decisions], isCorrect: [...isCorrect] };
    return answerOf(name, () => holds({ ...rest, ...lists }));
  };
  return { name, holds: ask };
}
