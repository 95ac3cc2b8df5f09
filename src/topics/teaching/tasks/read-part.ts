import type { Claim } from '../../../kernel/chain/verdict.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { type Model, modelFault } from '../../../kernel/model/model.js';
import { PackedExecution } from '../../../kernel/model/packed-execution.js';
import { allPropose } from '../../../model/failures/omissions.js';
import {
  explainExecutionFault,
  explainModelFault,
} from '../../../model/notation/explain-execution.js';
import { chainProblem, type ProblemChoice } from '../../../model/problem/problem.js';
import { type ProblemName, statedProblem } from '../../../model/problem/question.js';
import { parseSizeRange, sizeRangeFault, sizesIn } from '../../../model/size-range.js';
import { readExecution } from '../../../proof/read/execution.js';
import { exampleFor } from '../../../proof/read/hints/syntax-hint.js';
import { type ChainRequirements, claimOf } from '../../../proof/requirements/requirements.js';
import { notProvable } from '../../../similarity/generate/provable.js';
import {
  type Invalid,
  invalid,
  type Position,
  toInvalid,
} from '../../../support/input/diagnostic.js';
import { Reading } from '../../../support/input/reading.js';
import { type AlgorithmData, testsOf } from '../algorithms/read-tests.js';
import type { AlgorithmPart, ChainPart } from '../grading/assignment.js';
import { namingSize } from '../grading/mark-sizes.js';
import { type FieldLocator, readQuestion } from '../grading/read-question.js';

/** A named part in an assignment file. */
export interface PartData extends ProblemChoice {
  readonly name: string;
  readonly points?: number;
  readonly text?: string | undefined;
  readonly partial?: boolean;
  readonly problem?: ProblemName;
  readonly algorithm?: AlgorithmData;
  /** Missing only for an algorithm. */
  readonly model: Omit<Model, 'n'> & { readonly n: number | string };
  readonly claim?: Claim;
  readonly from?: string;
  readonly to?: string;
  readonly witnesses?: boolean;
  readonly links?: number;
}

/**
 * Reads a part, and rejects endpoints that no chain can have.
 * @param first the number of the first process, if the assignment states it
 */
export function readPart(
  data: PartData,
  first: number | undefined,
  at: FieldLocator,
): ChainPart | AlgorithmPart | Invalid {
  return data.algorithm ? algorithmPartOf(data, data.algorithm, at) : chainPartOf(data, first, at);
}

const CHAIN_FIELDS = [
  'model',
  'problem',
  'validity',
  'uniform',
  'deadline',
  'claim',
  'from',
  'to',
  'witnesses',
  'links',
];

function algorithmPartOf(
  data: PartData,
  algorithm: AlgorithmData,
  at: FieldLocator,
): AlgorithmPart | Invalid {
  const other = CHAIN_FIELDS.find((field) => field in data);
  if (other !== undefined)
    return invalid('format.schema', at(other), `"${other}" cannot be used with "algorithm"`);
  const tests = testsOf(algorithm, at);
  if ('kind' in tests) return tests;
  const { name, points = 1, partial = algorithm.tests.some((test) => 'weight' in test) } = data;
  const { rules, python } = algorithm;
  return { kind: 'algorithm', name, points, isPartial: partial, tests, rules, python };
}

/** A part with a range of n must be a valid part for each size. */
function chainPartOf(
  data: PartData,
  first: number | undefined,
  at: FieldLocator,
): ChainPart | Invalid {
  const withSize = (n: number): ChainPart | Invalid =>
    sizedPartOf({ ...data, model: { ...data.model, n } }, first, at);
  if (typeof data.model.n === 'number') return withSize(data.model.n);
  const atSize = (): Position => at('model', 'n');
  const range = parseSizeRange(data.model.n);
  if (range === undefined)
    return invalid('format.schema', atSize(), '"n" must be a number, or a range such as "3..8"');
  const fault = sizeRangeFault(range);
  if (fault) return invalid('format.schema', atSize(), fault);
  const sizes: ChainPart[] = [];
  for (const n of sizesIn(range)) {
    const part = withSize(n);
    if (part.kind === 'invalid') return toInvalid(namingSize(part.diagnostic, n));
    const impossible = whyImpossible(part, { ...data.model, n });
    if (impossible) return invalid('format.schema', atSize(), impossible, 'narrow the range');
    sizes.push(part);
  }
  return { ...sizes[0]!, ...(sizes.length > 1 && { sizes }) };
}

/** Why no answer can pass a part. Other problems may have a proof where consensus has none. */
function whyImpossible({ requirements }: ChainPart, model: Model): string | undefined {
  const { problem } = requirements.model ?? {};
  const { validity, uniform, deadline } = problem ?? {};
  if (validity === 'commit' || validity === 'sender' || uniform || deadline) return undefined;
  const { claim, from, to } = requirements;
  const unanimous = [0, 1].map((value) => allPropose(model.n, value));
  const full = { ...model, ...(problem && { problem }) };
  // A proof may run in either direction.
  const isBound = (from ? [from] : unanimous).some((a) =>
    (to ? [to] : unanimous).some((b) =>
      [claimOf(full, a, b), claimOf(full, b, a)].includes('bound'),
    ),
  );
  if (claim === 'bound' && !isBound)
    return `n=${model.n}: a chain between "from" and "to" does not prove the bound`;
  return isBound && (claim === 'bound' || (from && to)) ? notProvable(model)?.message : undefined;
}

function sizedPartOf(
  data: PartData & { readonly model: Model },
  first: number | undefined,
  at: FieldLocator,
): ChainPart | Invalid {
  const { name, points = 1, witnesses, links } = data;
  // Without any requirement, a single execution would be a valid chain.
  const { claim = (data.from ?? data.to ?? links) === undefined ? 'bound' : undefined } = data;
  const question = readQuestion({ ...data, values: data.model.values }, at);
  if ('kind' in question) return question;
  const stated = statedProblem(question);
  const problem = chainProblem(stated);
  const model = { ...data.model, ...(problem && { problem }) };
  const fault = modelFault(model);
  if (fault)
    return toInvalid({
      code: fault.code,
      at: at(...(fault.path[0] === 'deadline' ? [] : ['model']), ...fault.path),
      ...explainModelFault(fault, model),
    });
  const ends = parseEnds(data, model, first ?? 0, at);
  if ('kind' in ends) return ends;
  const requirements = { model, problem: stated, claim, ...ends, witnesses, links };
  const part: ChainPart = { kind: 'chain', name, points, isPartial: data.partial, requirements };
  if (first !== undefined) return part;
  const endsFromOne = parseEnds(data, model, 1, at);
  return 'kind' in endsFromOne || JSON.stringify(endsFromOne) === JSON.stringify(ends)
    ? part
    : { ...part, endsFromOne };
}

function parseEnds(
  data: PartData,
  model: Model,
  first: number,
  at: FieldLocator,
): Pick<ChainRequirements, 'from' | 'to'> | Invalid {
  const from = parseEndpoint(data.from, model, first, () => at('from'));
  if (from && 'kind' in from) return from;
  const to = parseEndpoint(data.to, model, first, () => at('to'));
  return to && 'kind' in to ? to : { from, to };
}

function parseEndpoint(
  text: string | undefined,
  model: Model,
  first: number,
  at: () => Position,
): Execution | Invalid | undefined {
  if (text === undefined) return undefined;
  const hint = `write it as in "${exampleFor(model, first).execution}" or "α^1"`;
  const read = readExecution(text, { model, reading: new Reading(false, first), hint });
  if (read.kind === 'invalid') return toInvalid({ ...read.diagnostic, at: at() });
  if (read.kind === 'no-execution') return invalid('format.syntax', at(), read.message, read.hint);
  const fault = new PackedExecution(model).load(read.execution);
  return fault
    ? toInvalid({ code: fault.code, at: at(), ...explainExecutionFault(fault, model, first) })
    : read.execution;
}
