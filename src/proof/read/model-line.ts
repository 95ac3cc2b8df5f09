import {
  type AgreementProblem,
  type Failures,
  type Model,
  modelFault,
} from '../../kernel/model/model.js';
import { defaultRounds } from '../../model/failures/whole-bound.js';
import { chainProblem, type Validity } from '../../model/problem/problem.js';
import { questionOf, statedProblem } from '../../model/problem/question.js';
import { type Diagnostic, diagnosticOf } from '../../support/input/diagnostic.js';
import { FORMATS } from '../../support/input/format.js';
import {
  type ModelGrammar,
  type ModelLine,
  normalizeModelLine,
  readModelLine,
} from '../../support/input/header.js';
import { textLine } from '../../support/input/lines.js';

/* The model line of a chain, such as `n=3 f=1 rounds=1`. */

/** What the caller knows about a chain's model. It supplies whatever the text lacks. */
export interface SuppliedModel extends Partial<Model> {
  /** Whether `n` replaces the one in the text. With `if-valid`, only if the model stays valid. */
  readonly replacesN?: boolean | 'if-valid' | undefined;
  /** Whether a line without rounds means those of the whole bound, and not f. */
  readonly defaultsToWholeBound?: boolean | undefined;
  /** The problem of a chain whose model states none. */
  readonly defaultProblem?: AgreementProblem | undefined;
}

export function withDefaultProblem(stated: Model, { defaultProblem }: SuppliedModel): Model {
  const { problem: own, ...model } = stated;
  const problem = chainProblem(own ?? defaultProblem);
  return { ...model, ...(problem && { problem }) };
}

const SIZE_KEYS = ['n', 'f'] as const;
const PROBLEM_KEYS = ['validity', 'uniform', 'deadline'];

/** The keys that versions 1 and 2 do not have. */
const LATER_KEYS = [['failures', 'values', ...PROBLEM_KEYS], PROBLEM_KEYS];

export function modelGrammar(version: number, supplied: SuppliedModel): ModelGrammar {
  return {
    needed: SIZE_KEYS.filter((key) => supplied[key] === undefined),
    optional: [...SIZE_KEYS, 'rounds', 'failures', 'values', 'first', ...PROBLEM_KEYS],
    later: LATER_KEYS[version - 1] ?? [],
    aliases: { t: 'f', r: 'rounds' },
    words: ['failures', 'validity', 'uniform'],
    lists: ['deadline'],
    example: 'n=3 f=1 rounds=1',
    mayBeMissing: completeModel(supplied) !== undefined,
  };
}

/** The only key that the model of simplices adds to that of a chain. */
const AGREEMENT = /\sagreement=\d+/;

/** Whether a text is a whole model line, with both n and f. */
export function isModelLine(text: string): boolean {
  const line = textLine(normalizeModelLine(text.replace(AGREEMENT, '')), 1);
  const grammar = modelGrammar(FORMATS.chain.latest, {});
  return line !== undefined && readModelLine(line, grammar).kind === 'model';
}

/** The supplied model, if it is valid and can replace the whole model line. */
export function completeModel(supplied: SuppliedModel): Model | undefined {
  const { replacesN: _, defaultProblem: __, defaultsToWholeBound: ___, ...model } = supplied;
  const isComplete = [model.n, model.f, model.rounds].every((it) => it !== undefined);
  return isComplete && !modelFault(model as Model) ? (model as Model) : undefined;
}

/** Whether the text numbers its processes from p0 or from p1. */
export function firstOfLine(line: ModelLine, usual: number): number | Diagnostic {
  const first = line.number('first') ?? usual;
  return first > 1
    ? diagnosticOf('format.schema', line.at('first'), 'first must be 0 or 1')
    : first;
}

export function isPartial(line: ModelLine): boolean {
  return SIZE_KEYS.some((key) => line.word(key) === undefined);
}

/** A line that has n and f is a whole model, so its other fields then get their own defaults. */
export function chainModel(line: ModelLine, supplied: SuppliedModel): Model {
  const stated = { ...modelOfLine(line, isPartial(line) ? supplied : {}), ...problemOfLine(line) };
  const model = withSuppliedN(stated, supplied);
  if (line.word('rounds') !== undefined || modelFault(model)) {
    return model;
  }

  // A caller that requires just the rounds of the whole bound asks for that bound too.
  const rounds = defaultRounds(withDefaultProblem(model, supplied));
  return supplied.defaultsToWholeBound || supplied.rounds === rounds ? { ...model, rounds } : model;
}

function withSuppliedN(model: Model, supplied: SuppliedModel): Model {
  const { n = model.n, replacesN } = supplied;
  const resized = { ...model, n };
  const isInvalid = replacesN === 'if-valid' && modelFault(withDefaultProblem(resized, supplied));
  return replacesN && !isInvalid ? resized : model;
}

export function modelOfLine(line: ModelLine, defaults: Partial<Model> = {}): Model {
  const f = line.number('f') ?? defaults.f!;
  const failures = (line.word('failures') as Failures | undefined) ?? defaults.failures;
  const values = line.number('values') ?? defaults.values;
  return {
    n: line.number('n') ?? defaults.n!,
    f,
    rounds: line.number('rounds') ?? defaults.rounds ?? f,
    ...(failures === undefined ? {} : { failures }),
    ...(values === undefined ? {} : { values }),
  };
}

function problemOfLine(line: ModelLine): Pick<Model, 'problem'> {
  if (PROBLEM_KEYS.every((key) => line.word(key) === undefined)) return {};
  const question = questionOf({
    validity: line.word('validity') as Validity | undefined,
    uniform: /1|true/i.test(line.word('uniform') ?? ''),
    deadline: line.numbers('deadline'),
  });
  return { problem: statedProblem(question) ?? { validity: 'weak' } };
}
