import type { Work } from '../../work.js';
import type { Algorithm } from './algorithm.js';
import { faultOfGuarded } from './guarded.js';
import { checksOf, propertyOfCheck } from './invariant.js';
import type { Unjudged } from './judged-model.js';
import { answerOf, NoAnswer } from './no-answer.js';
import {
  CONSENSUS,
  DEMANDS,
  type Demand,
  type OwnProperty,
  type Problem,
  type Validity,
} from './property.js';
import type { Simulator } from './simulator.js';

/** What the caller demands of an algorithm. What is left out is as in consensus. */
export interface Demands {
  /** Demands, and names of properties that the algorithm brings along. */
  readonly properties?: readonly (Demand | (string & {}))[] | undefined;
  /** So many different values may be decided. */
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
  const names = properties.map((it) => (typeof it === 'string' ? it : it.name));
  return { properties: names, agreement, validity };
}

export { NoAnswer };

/** What a judge says of an algorithm; or why it cannot be judged, also where the judge throws. */
export function* answered<T extends { readonly kind: string }>(judge: Work<T>): Work<T | Unjudged> {
  try {
    const answer = yield* judge;
    return isUnjudged(answer) ? { ...answer, fault: faultOfGuarded(answer.fault) } : answer;
  } catch (error) {
    if (error instanceof NoAnswer) return { kind: 'faulty', fault: error.fault };
    throw error;
  }
}

function isUnjudged(answer: { readonly kind: string }): answer is Unjudged {
  return answer.kind === 'faulty';
}

/**
 * What is demanded, and the invariants of the simulator's algorithm.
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
    throw new TypeError('properties are names; always and sometimes belong in "checks"');
  const holds = Object.hasOwn(properties, name) ? properties[name] : undefined;
  if (holds === undefined)
    throw new NoAnswer({ code: 'algorithm.property', name, known: Object.keys(properties) });
  return {
    name,
    // It gets lists of its own: it may sort them, say.
    holds: ({ inputs, decisions, isCorrect, ...rest }) =>
      answerOf(name, () =>
        holds({
          ...rest,
          inputs: [...inputs],
          decisions: [...decisions],
          isCorrect: [...isCorrect],
        }),
      ),
  };
}
