import { deadlineFault, modelFault } from '../../../kernel/model/model.js';
import { isByzantine } from '../../../model/failures/adversary.js';
import { explainModelFault } from '../../../model/notation/explain-execution.js';
import type { ProblemName, ProblemQuestion } from '../../../model/problem/question.js';
import { type Invalid, invalid, toInvalid } from '../../../support/input/diagnostic.js';
import { quote } from '../../../support/text/json.js';
import { isStandardProperty } from '../../algorithms/algorithm/selected-properties.js';
import type { RunSetting } from '../../algorithms/algorithm/setting.js';
import { modelWith } from '../../algorithms/algorithm/setting-model.js';
import type { Method } from '../../algorithms/analyses/plan/request.js';
import type { AlgorithmTest } from '../grading/assignment.js';
import { type FieldLocator, readQuestion } from '../grading/read-question.js';

/** The field `algorithm` of a part, after validation against its schema. */
export interface AlgorithmData {
  readonly tests: readonly TestData[];
  readonly rules?: string;
  readonly python?: string;
}

interface TestData
  extends RunSetting,
    Partial<AlgorithmTest['limits']>,
    Partial<Pick<AlgorithmTest, 'maxRounds' | 'weight' | 'accept'>> {
  readonly problem?: ProblemName;
  readonly method?: 'exhaustive' | 'random';
  readonly limit?: number;
  readonly seed?: number;
}

/** Rejects tests that no algorithm can be run in, since every student would fail them. */
export function testsOf(
  { tests, rules }: AlgorithmData,
  inPart: FieldLocator,
): readonly AlgorithmTest[] | Invalid {
  const all: AlgorithmTest[] = [];
  for (const [i, data] of tests.entries()) {
    const at: FieldLocator = (...field) => inPart('algorithm', 'tests', i, ...field);
    const model = modelWith(data, data.rounds ?? 0);
    const fault = modelFault(model) ?? deadlineFault(data.deadline, model.failures);
    if (fault) return toInvalid({ code: fault.code, at: at(), ...explainModelFault(fault, model) });
    const [field, message] = conflictIn(data, rules) ?? [];
    if (field && message) return invalid('format.schema', at(field), message);
    const question = readQuestion(data, at);
    if ('kind' in question) return question;
    all.push(testOf(data, question));
  }
  return all;
}

function conflictIn(
  data: TestData,
  rules: string | undefined,
): readonly [keyof TestData, string] | undefined {
  const { rounds, maxRounds, method, properties = [] } = data;
  const custom = properties.find((name) => name !== 'all' && !isStandardProperty(name));
  const requirements: readonly (readonly [keyof TestData, boolean, string])[] = [
    ['maxRounds', rounds === undefined || maxRounds === undefined, 'cannot be used with "rounds"'],
    ['forge', isByzantine(data), 'requires Byzantine failures'],
    ['signatures', isByzantine(data), 'requires Byzantine failures'],
    ['limit', method !== undefined, 'requires a "method"'],
    ['seed', method === 'random', 'requires the method "random"'],
    [
      'properties',
      custom === undefined || rules !== undefined,
      `has ${quote(custom)}, which requires "rules"`,
    ],
  ];
  const [field, , words] = requirements.find(([name, isMet]) => name in data && !isMet) ?? [];
  return field && [field, `"${field}" ${words}`];
}

function testOf({ problem: _name, ...data }: TestData, question: ProblemQuestion): AlgorithmTest {
  const { method, limit, seed, maxRounds, weight = 1, accept = [], ...others } = data;
  const { timeout = 10, totalTimeout = 120, memory = 1024, ...setting } = others;
  const search: Method | undefined =
    method && (method === 'random' ? { kind: method, limit, seed } : { kind: method, limit });
  return {
    setting: { ...setting, ...question.stated },
    problem: question.name,
    method: search,
    maxRounds,
    weight,
    accept,
    limits: { timeout, totalTimeout, memory },
  };
}
