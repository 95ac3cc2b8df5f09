import { type AgreementProblem, type Model, modelFault } from '../../kernel/model/model.js';
import { problemFields } from '../../model/problem/describe.js';
import { chainProblem } from '../../model/problem/problem.js';
import {
  contradictionIn,
  isPlainConsensus,
  type ProblemQuestion,
  problemOptions,
  type QuestionFields,
  questionOf,
  statedProblem,
} from '../../model/problem/question.js';
import { type CommandError, usageError } from '../framework/command-error.js';
import { modelError } from './model-of.js';

/*
 * `--problem`, `--validity`, `--uniform` and `--deadline` reach a command as one `Question`. The
 * functions below say which kinds of proof answer it, and reject the others.
 */

/** The parsed options of a command that can be asked about a problem. */
export interface QuestionOptions {
  readonly question: ProblemQuestion;
}

/** @throws CommandError if an option contradicts `--problem` */
export function questionIn(options: QuestionFields): ProblemQuestion {
  const contradiction = contradictionIn(options);
  if (contradiction === undefined) return questionOf(options);
  const { field, required } = contradiction;
  throw usageError(
    `--${field} ${options[field]} contradicts --problem ${options.problem}, ` +
      `which requires ${required}`,
    'remove one of them',
  );
}

/** The options of a command for chains that decide which problems it can answer. */
export interface ChainQuestion extends QuestionOptions {
  readonly failures?: string | undefined;
  readonly shard?: unknown;
  /** Whether the verdict is saved for `merge`, even if it is about a whole chain. */
  readonly isForMerge?: boolean;
}

/**
 * The problem that a chain must be checked for, or undefined if the user has stated none.
 * @throws CommandError if no chain answers the question
 */
export function requiredProblem(options: ChainQuestion): AgreementProblem | undefined {
  const { question, failures, shard, isForMerge } = options;
  // A Byzantine process can crash, but its decisions do not count, as these links would need.
  if (question.isByzantine && (question.problem.uniform || question.problem.deadline))
    throw unanswered(question, 'a chain for Byzantine failures');
  const isShard = shard !== undefined || isForMerge;
  if (!isShard && failures !== 'clean-crash') return statedProblem(question);
  assertTextbookAnswers(question, isShard ? 'shards' : 'a chain for clean crashes');
  return undefined;
}

/** The model of a chain that answers the question. @throws CommandError if there is none */
export function withRequiredProblem<M extends Model>(model: M, options: ChainQuestion): M {
  return modelWithProblem(model, requiredProblem(options));
}

/** @throws CommandError if the problem does not fit the model */
export function modelWithProblem<M extends Model>(
  model: M,
  asked: AgreementProblem | undefined,
): M {
  const problem = chainProblem(asked);
  const whole = { ...model, ...(problem && { problem }) };
  const fault = modelFault(whole);
  if (fault) throw modelError(fault, whole);
  return whole;
}

/**
 * The textbook's theorem needs only weak validity, so it holds for every kind of plain consensus.
 * @throws CommandError for any other problem, because `what` has only that theorem
 */
export function assertTextbookAnswers(question: ProblemQuestion, what: string): void {
  if (!isPlainConsensus(question.problem)) throw unanswered(question, what);
}

/**
 * The validity of the proof for n ≤ 3f that answers the question: undefined for consensus.
 * @throws CommandError if validity does not apply in executions with Byzantine processes
 */
export function windowsValidity({ problem: { validity } }: ProblemQuestion): 'sender' | undefined {
  if (validity === 'sender') return validity;
  if (validity === 'proposed' || validity === 'unanimous') return undefined;
  throw usageError(
    `the proof that Byzantine agreement needs n > 3f does not hold for ${validity} validity`,
    'each of its executions has a Byzantine process, so use --problem consensus or broadcast',
  );
}

/** @throws CommandError unless the question is k-set agreement with its usual validity */
export function assertSimplicesAnswer(question: ProblemQuestion): void {
  const { name, problem, stated } = question;
  if (name || (stated.validity ?? 'proposed') !== 'proposed' || !isPlainConsensus(problem))
    throw unanswered(question, 'a proof for k-set agreement');
}

export function unanswered(question: ProblemQuestion, what: string): CommandError {
  const options = problemOptions(question).join(' ');
  return usageError(`${options} cannot be used with ${what}`, 'remove one of them');
}

/** @throws CommandError if a file states another problem than the options */
export function assertSameProblem({ problem }: Model, question: ProblemQuestion): void {
  const asked = statedProblem(question);
  const inFile = problemFields(problem ?? { validity: 'weak' }).join(' ');
  if (asked && inFile !== problemFields(asked).join(' '))
    throw usageError(
      `the chain states its own problem, ${inFile}`,
      `remove ${problemOptions(question).join(' ')}`,
    );
}
