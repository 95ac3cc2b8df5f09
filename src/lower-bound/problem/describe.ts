import { forcedValue } from '../../kernel/chain/problem.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { AgreementProblem, Model } from '../../kernel/model/model.js';
import { count } from '../../text/count.js';
import { list } from '../../text/list.js';
import type { Validity } from './problem.js';

/** What an algorithm would have to solve, such as `uniform consensus` or `atomic commit`. */
export function problemName({ values = 2, problem }: Model): string {
  const { validity, uniform } = problem ?? {};
  if (validity === 'commit') return uniform ? 'atomic commit' : 'non-uniform atomic commit';
  const name = validity === 'sender' ? 'broadcast' : 'consensus';
  if (values > 2) return `${name} on ${values} values`;
  return uniform ? `uniform ${name}` : name;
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
export function whyForced(model: Model, execution: Execution, first = 0): string | undefined {
  const value = forcedValue(model, execution);
  if (value === undefined) return undefined;
  const validity = model.problem?.validity ?? 'weak';
  if (validity === 'sender') return `p${first} is correct and has input ${value}`;
  if (validity === 'commit' && value === 0) return 'an input is 0';
  const allowsFailures = validity === 'proposed' || validity === 'unanimous';
  return `all inputs are ${value}${allowsFailures ? '' : ' and nothing fails'}`;
}

/** Why validity forces no decision in an execution, as a clause. */
export function whyNotForced(validity: Validity, { inputs }: Execution, first = 0): string {
  if (validity === 'sender') return `p${first} is faulty`;
  if (new Set(inputs).size > 1) return 'the inputs differ';
  return validity === 'commit' ? 'a failure allows aborting' : 'something fails';
}
