import type { Algorithm, Predicate, Summary } from './algorithm.js';
import { describe } from './describe.js';
import type { PropertyFault } from './fault.js';
import { faultOfGuarded } from './guarded.js';
import type { Unjudged } from './judged-model.js';
import {
  CONSENSUS,
  DEMANDS,
  type Demand,
  type OwnProperty,
  type Problem,
  type Validity,
} from './property.js';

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

/** A property of the algorithm's own is not there, or does not answer. */
export class NoAnswer extends Error {
  constructor(readonly fault: PropertyFault) {
    super(fault.code);
  }
}

/** What a judge says of an algorithm; or why it cannot be judged, also where the judge throws. */
export function answered<T extends { readonly kind: string }>(judge: () => T): T | Unjudged {
  try {
    const answer = judge();
    return isUnjudged(answer) ? { ...answer, fault: faultOfGuarded(answer.fault) } : answer;
  } catch (error) {
    if (error instanceof NoAnswer) return { kind: 'faulty', fault: error.fault };
    throw error;
  }
}

function isUnjudged(answer: { readonly kind: string }): answer is Unjudged {
  return answer.kind === 'faulty';
}

/** @throws NoAnswer where the algorithm has no property of such a name */
export function problemFor(
  algorithm: Algorithm,
  {
    properties = ['agreement', 'validity', 'termination'],
    agreement = CONSENSUS.agreement,
    validity = CONSENSUS.validity,
  }: Demands,
): Problem {
  return {
    agreement,
    validity,
    properties: properties.map(
      (name) => DEMANDS.find((it) => it === name) ?? ownProperty(algorithm, name),
    ),
  };
}

function ownProperty({ properties = {} }: Algorithm, name: string): OwnProperty {
  const holds = Object.hasOwn(properties, name) ? properties[name] : undefined;
  if (holds === undefined)
    throw new NoAnswer({ code: 'algorithm.property', name, known: Object.keys(properties) });
  return { name, holds: (summary) => answerOf(holds, summary, name) };
}

function answerOf(
  holds: Predicate,
  { inputs, decisions, isCorrect, ...rest }: Summary,
  name: string,
): boolean | string {
  let answer: unknown;
  try {
    // It gets lists of its own: it may sort them, say.
    answer = holds({
      ...rest,
      inputs: [...inputs],
      decisions: [...decisions],
      isCorrect: [...isCorrect],
    });
  } catch (error) {
    throw new NoAnswer({ code: 'algorithm.property', name, found: `throws ${describe(error)}` });
  }
  if (typeof answer === 'boolean' || typeof answer === 'string') return answer;
  throw new NoAnswer({ code: 'algorithm.property', name, found: `gives ${describe(answer)}` });
}
