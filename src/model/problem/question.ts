/*
 * What a user asks about. A command line, the header of a chain file and an assignment each state
 * some parts of it, and `questionOf` is the one place that completes them.
 */

import type { AgreementProblem } from '../../kernel/model/model.js';
import type { ProblemChoice, Validity } from './problem.js';

/** The problems that have a name. Without a `validity`, a problem has that of consensus. */
const NAMED_PROBLEMS = {
  consensus: {},
  'uniform-consensus': { uniform: true },
  broadcast: { validity: 'sender' },
  commit: { validity: 'commit', uniform: true },
  // Terminating reliable broadcast adds integrity, which only the test of an algorithm checks.
  trb: { validity: 'sender' },
} as const satisfies Readonly<Record<string, ProblemChoice>>;

export type ProblemName = keyof typeof NAMED_PROBLEMS;

/** The problems that every command and file accepts. */
export const PROBLEM_NAMES = (Object.keys(NAMED_PROBLEMS) as ProblemName[]).filter(
  (name) => name !== 'trb',
);

/**
 * A problem as the library takes it: by its name, or as the `problem` of a model.
 * @inline
 */
export type ProblemSetting = (typeof PROBLEM_NAMES)[number] | AgreementProblem;

/** The options, or the fields of a file, that a question is made from. */
export interface QuestionFields extends ProblemChoice {
  readonly problem?: ProblemName | undefined;
  readonly failures?: string | undefined;
  readonly agreement?: number | undefined;
  readonly values?: number | undefined;
}

export interface ProblemQuestion {
  readonly isByzantine: boolean;
  /** The whole problem. Whatever was not stated is as in consensus. */
  readonly problem: AgreementProblem;
  /** The name that was given, if any. */
  readonly name: ProblemName | undefined;
  /** The parts of the problem that were stated, directly or by its name. */
  readonly stated: ProblemChoice;
}

/** A field whose value rules out the named problem. */
export interface Contradiction {
  readonly field: 'validity' | 'uniform' | 'agreement' | 'values';
  /** What the problem requires instead, such as "commit validity". */
  readonly required: string;
}

/** Completes the stated parts. Use `contradictionIn` first if the fields can include a name. */
export function questionOf(fields: QuestionFields): ProblemQuestion {
  const { problem: name, deadline } = fields;
  const isByzantine = hasByzantineFailures(fields);
  const named = name && namedProblem(name, isByzantine);
  const { validity = named?.validity, uniform } = fields;
  const stated = { validity, uniform: named?.uniform ?? uniform, deadline };
  const problem = {
    validity: validity ?? consensusValidity(isByzantine),
    ...(stated.uniform && { uniform: true }),
    ...(deadline?.length && { deadline }),
  };
  return { isByzantine, problem, name, stated };
}

export function contradictionIn(fields: QuestionFields): Contradiction | undefined {
  const { problem: name, agreement = 1, values = 2 } = fields;
  if (name === undefined) return undefined;
  const { validity, uniform } = namedProblem(name, hasByzantineFailures(fields));
  if ((fields.validity ?? validity) !== validity)
    return { field: 'validity', required: `${validity} validity` };
  if (uniform && fields.uniform === false)
    return { field: 'uniform', required: 'uniform agreement' };
  if (agreement !== 1) return { field: 'agreement', required: 'agreement on a single value' };
  return validity === 'commit' && values !== 2
    ? { field: 'values', required: 'the two values abort and commit' }
    : undefined;
}

/** The problem, or undefined if no part of it was stated. */
export function statedProblem({ problem, stated }: ProblemQuestion): AgreementProblem | undefined {
  return (stated.validity ?? problem.uniform ?? problem.deadline) ? problem : undefined;
}

/** Whether a problem is non-uniform consensus without a deadline, as in the textbook's theorem. */
export function isPlainConsensus({ validity, uniform, deadline }: AgreementProblem): boolean {
  return validity !== 'commit' && validity !== 'sender' && !uniform && !deadline;
}

/** With Byzantine failures, the inputs of faulty processes mean nothing. */
export function consensusValidity(isByzantine: boolean): Validity {
  return isByzantine ? 'unanimous' : 'proposed';
}

/** The options that state a problem again, as they were typed. */
export function problemOptions({
  name,
  stated,
}: Pick<ProblemQuestion, 'name' | 'stated'>): string[] {
  const named: ProblemChoice | undefined = name && NAMED_PROBLEMS[name];
  const { validity, uniform, deadline } = stated;
  return [
    ...(name ? ['--problem', name] : validity ? ['--validity', validity] : []),
    ...(uniform && !named?.uniform ? ['--uniform'] : []),
    ...(deadline ? ['--deadline', deadline.join()] : []),
  ];
}

function namedProblem(name: ProblemName, isByzantine: boolean): AgreementProblem {
  return { validity: consensusValidity(isByzantine), ...NAMED_PROBLEMS[name] };
}

/** `lying` is the name of Byzantine failures in the options of the commands for chains. */
function hasByzantineFailures({ failures }: QuestionFields): boolean {
  return failures === 'byzantine' || failures === 'lying';
}
