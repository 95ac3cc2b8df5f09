import { forcedValue } from '../../kernel/chain/problem.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { AgreementProblem, Model } from '../../kernel/model/model.js';
import { count } from '../../support/text/count.js';
import { list } from '../../support/text/list.js';
import { type Names, processName, valueName } from '../../support/text/names.js';
import { type AlgorithmModel, isByzantine } from '../failures/adversary.js';
import type { Validity } from './problem.js';
import { consensusValidity } from './question.js';

/**
 * What an algorithm would have to solve, such as `uniform consensus` or `atomic commit`. The name
 * mentions a validity condition unless it is the usual one.
 * @param agreement the k of k-set agreement
 */
export function problemName(model: AlgorithmModel, agreement = 1, hasIntegrity = false): string {
  const { values = agreement + 1, problem = model.statedProblem } = model;
  const usual = consensusValidity(isByzantine(model));
  const { validity = usual, uniform } = problem ?? {};
  // With message loss no process is faulty, so all agreement is uniform.
  if (validity === 'commit')
    return uniform || model.failures === 'message-loss'
      ? 'atomic commit'
      : 'non-uniform atomic commit';
  const kind = agreement > 1 ? `${agreement}-set agreement` : 'consensus';
  return [
    ...(uniform ? ['uniform'] : []),
    ...(hasIntegrity ? ['terminating reliable'] : []),
    validity === 'sender' ? 'broadcast' : kind,
    ...(values > agreement + 1 ? [`on ${values} values`] : []),
    ...(validity === 'sender' || validity === usual ? [] : [`(${validity} validity)`]),
  ].join(' ');
}

/** A sentence that names the problem with its deadline. */
export function problemSentence(
  model: AlgorithmModel,
  agreement = 1,
  hasIntegrity = false,
): string {
  const { deadline } = model.problem ?? model.statedProblem ?? {};
  const when = deadline ? `, with a decision ${deadlineText(deadline)}` : '';
  return `The problem is ${problemName(model, agreement, hasIntegrity)}${when}.`;
}

/** The names of the values in sentences and figures, if the problem has any. */
export function valueNamesOf(model: AlgorithmModel): readonly string[] | undefined {
  const { validity, uniform } = model.problem ?? model.statedProblem ?? {};
  return model.valueNames ?? (validity === 'commit' && uniform ? ['abort', 'commit'] : undefined);
}

/** The reader's names, with the problem's own value names unless the reader has chosen others. */
export function namesFor(model: AlgorithmModel, names: Names): Names {
  return { ...names, values: names.values ?? valueNamesOf(model) };
}

/** A deadline as a clause that continues a sentence. Empty if there is none. */
export function deadlineClause(problem: Pick<AgreementProblem, 'deadline'> | undefined): string {
  return problem?.deadline ? `, if it must decide ${deadlineText(problem.deadline)}` : '';
}

/** Such as `by round 1 without failures and by round 2 with 1 failure`. */
export function deadlineText(deadline: readonly number[]): string {
  const phrases = deadline.flatMap((round, faulty) => {
    if (deadline[faulty + 1] === round) return [];
    const most = deadline[faulty - 1] === round ? 'up to ' : '';
    const when = faulty === 0 ? 'without failures' : `with ${most}${count(faulty, 'failure')}`;
    return `by round ${round} ${when}`;
  });
  return list(phrases);
}

/** A problem as in the header of a chain file: `validity=commit uniform=1 deadline=1,2`. */
export function problemFields(problem: AgreementProblem | undefined): readonly string[] {
  if (problem === undefined) return [];
  const { validity, uniform, deadline } = problem;
  const optional = [uniform && 'uniform=1', deadline && `deadline=${deadline.join()}`];
  return [`validity=${validity}`, ...optional.flatMap((field) => field || [])];
}

/** Why validity forces a decision in an execution, as a clause. Undefined if it forces none. */
export function whyForced(model: Model, execution: Execution, names: Names): string | undefined {
  const value = forcedValue(model, execution);
  if (value === undefined) return undefined;
  const validity = model.problem?.validity ?? 'weak';
  const name = valueName(namesFor(model, names), value);
  if (validity === 'sender') return `${processName(names, 0)} is correct and has input ${name}`;
  if (validity === 'commit' && value === 0) return `an input is ${name}`;
  const allowsFailures = validity === 'proposed' || validity === 'unanimous';
  return `all inputs are ${name}${allowsFailures ? '' : ' and nothing fails'}`;
}

/** Why validity forces no decision in an execution, as a clause. */
export function whyNotForced(validity: Validity, { inputs }: Execution, first = 0): string {
  if (validity === 'sender') return `p${first} is faulty`;
  if (new Set(inputs).size > 1) return 'the inputs differ';
  return validity === 'commit' ? 'a failure allows aborting' : 'something fails';
}
