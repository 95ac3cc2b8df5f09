/* Signs that a verdict answers another question than the one that the user meant to ask. */

import { withExtraOptions } from '../../../commands/framework/command-line.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { type AlgorithmModel, isByzantine } from '../../../model/failures/adversary.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { isFailureFree } from '../../../model/failures/omissions.js';
import { count, plural } from '../../../support/text/count.js';
import { visible } from '../../../support/text/escape.js';
import { list } from '../../../support/text/list.js';
import { bundledName } from '../algorithm/bundled/bundled.js';
import { propertyName } from '../analyses/explanation.js';
import type { Judgement } from '../analyses/plan/refutation.js';
import { CATALOGUE } from '../catalogue.js';
import { leftoverNames } from '../report/refute/reading.js';
import type { ProblemOptions } from './options.js';

/** Warnings for right after the verdict, each with a command that asks the other question. */
export function optionWarnings(
  context: Context,
  reference: string,
  judgement: Judgement,
  options: ProblemOptions & { readonly rounds?: number | undefined },
): readonly string[] {
  return [
    ...(judgement.kind === 'refuted' ? [] : nonUniformWarnings(context, judgement.model)),
    ...otherProblemWarnings(context, reference, judgement, options),
    ...leftoverNameWarnings(context, judgement.model),
    ...cutShortWarnings(judgement, options.rounds),
    ...uncheckedPropertyWarnings(context, judgement, options),
  ];
}

/** Commit validity alone is weaker than atomic commit, which is what most users mean. */
export function nonUniformWarnings(context: Context, model: AlgorithmModel): readonly string[] {
  const { validity, uniform } = model.problem ?? model.statedProblem ?? {};
  const hasFaulty = model.f > 0 && failuresOf(model).blamesProcesses && !isByzantine(model);
  if (validity !== 'commit' || uniform || !hasFaulty) return [];
  const faulty = failuresOf(model).omits.length > 0 ? 'Faulty' : 'Crashed';
  return [
    `${faulty} processes were allowed to disagree. For atomic commit, which needs uniform ` +
      `agreement:\n  ${withExtraOptions(context, ['--problem', 'commit'])}`,
  ];
}

/** Names do not add input values, so an algorithm that fails only with more of them passes. */
function leftoverNameWarnings(context: Context, model: AlgorithmModel): readonly string[] {
  const names = leftoverNames(model);
  if (names.length === 0) return [];
  const command = withExtraOptions(context, ['--values', String(model.valueNames!.length)]);
  return [
    `${list(names)} ${plural(names.length, 'was', 'were')} never an input, because only ` +
      `${count(model.values ?? 2, 'value was', 'values were')} tried. ` +
      `To try every name:\n  ${visible(command)}`,
  ];
}

/** A bundled algorithm violates the default validity, but is meant for another one. */
function otherProblemWarnings(
  context: Context,
  reference: string,
  judgement: Judgement,
  { question }: ProblemOptions,
): readonly string[] {
  if (judgement.kind !== 'refuted' || question.stated.validity !== undefined) return [];
  if (judgement.suggestions?.includes('sender')) return [];
  if (judgement.shrunk.counterexample.violation.property !== 'validity') return [];
  const entry = CATALOGUE.flatMap((it) => it.entries).find(
    ({ name }) => name === bundledName(reference),
  );
  const option = entry?.options.find((it) => /^--(problem|validity)/.test(it));
  if (option === undefined) return [];
  const command = withExtraOptions(context, option.split(' '));
  return [`This algorithm is meant for another problem. To test it for that one:\n  ${command}`];
}

/**
 * Warns that a termination violation may only be due to `-r`, because an algorithm that counts the
 * rounds itself does not decide earlier when the execution is cut short.
 */
function cutShortWarnings(judgement: Judgement, rounds: number | undefined): readonly string[] {
  if (judgement.kind !== 'refuted' || rounds === undefined) return [];
  const { violation, execution } = judgement.shrunk.counterexample;
  if (violation.property !== 'termination' || 'deadline' in violation) return [];
  if (!isFailureFree(execution)) return [];
  return [
    `-r ${rounds} ends the execution, but does not make a process decide. The code itself must ` +
      `decide by round ${rounds}.`,
  ];
}

/** Lists the properties of `--rules` that `--property` did not select. */
function uncheckedPropertyWarnings(
  context: Context,
  { unchecked }: Judgement,
  { rules }: ProblemOptions & { readonly rules?: string | undefined },
): readonly string[] {
  if (unchecked === undefined || rules === undefined) return [];
  const options = unchecked.flatMap((name) => ['--property', name]);
  const pronoun = plural(unchecked.length, 'it', 'them');
  return [
    `Not checked: ${list(unchecked.map(propertyName))}. ` +
      `To check ${pronoun}: ${visible(withExtraOptions(context, options))}`,
  ];
}
