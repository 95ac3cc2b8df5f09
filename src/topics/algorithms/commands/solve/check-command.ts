import { commandLine } from '../../../../commands/framework/command-line.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import type { Model } from '../../../../kernel/model/model.js';
import { failuresName } from '../../../../model/failures/adversary.js';
import { problemName } from '../../../../model/problem/describe.js';
import { type ProblemQuestion, problemOptions } from '../../../../model/problem/question.js';
import { modelPhrase } from '../../../../report/chain/conclusion.js';
import type { Impossibility } from '../../analyses/solve/evidence.js';

/**
 * The `check` command that verifies the file of `solve --chain`. If the file is checked in another
 * model than the question's, a sentence first says why it implies the answer.
 */
export function checkCommandWords(
  { shell }: Context,
  file: string,
  impossible: Impossibility,
  model: Model,
  question: ProblemQuestion,
): readonly string[] {
  const path = file.replace(/^-/, './-');
  const argv = ['check', path, ...checkOptions(impossible, model, question)];
  return [
    ...whyImplied(impossible, model),
    `Verify the lower bound: ${commandLine({ argv, shell })}`,
  ];
}

function checkOptions(
  impossible: Impossibility,
  model: Model,
  question: ProblemQuestion,
): string[] {
  if (impossible.by === 'proof') return [...sizeOptions(impossible.model), '--claim', 'bound'];
  const failures = failuresName(model);
  const kind = failures === 'crash' || failures === 'clean-crash' ? [] : ['--failures', failures];
  if (impossible.by === 'windows')
    return ['-n', `${model.n}`, '-f', `${model.f}`, ...kind, ...problemOptions(question)];
  const { model: own } = impossible.chain;
  return [...sizeOptions(own), ...kind, ...problemOf(own, question), '--claim', 'bound'];
}

function sizeOptions({ n, f, rounds }: Model): string[] {
  return ['-n', `${n}`, '-f', `${f}`, '-r', `${rounds}`];
}

/** `--early` finds the deadline itself, and `check` has a weaker default validity than `solve`. */
function problemOf({ problem }: Model, { name, stated }: ProblemQuestion): string[] {
  const isDefault = stated.validity === undefined && problem !== undefined;
  const isImplied = problem?.uniform || problem?.deadline;
  return problemOptions({
    name: isDefault && !isImplied ? 'consensus' : name,
    stated: { ...stated, deadline: problem?.deadline },
  });
}

function whyImplied(impossible: Impossibility, model: Model): readonly string[] {
  const failures = failuresName(model);
  if (impossible.by === 'chain' && failures === 'clean-crash')
    return [
      'The chain is checked for ordinary crashes. It applies because it has only clean ones.',
    ];
  if (impossible.by !== 'proof') return [];
  const name = problemName(model);
  if (name === 'consensus' && failures === 'crash' && !model.problem?.deadline) return [];
  return [
    `The proof is for consensus ${modelPhrase(impossible.model)}. It applies because its ` +
      `executions are possible here too, and ${name} forces the same decisions at both ends.`,
  ];
}
