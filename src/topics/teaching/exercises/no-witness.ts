import type { ProcessComparison } from '../../../kernel/chain/process-comparison.js';
import type { Run } from '../../../model/events/run.js';
import { unfold } from '../../../model/events/unfold.js';
import { type Names, processName } from '../../../support/text/names.js';
import { type MakeExercise, processChoices, sizeFor } from '../exercise.js';
import { exposureOf } from '../giveaways.js';
import { comparisons, executionsOf, renameSteps } from './chain-steps.js';
import { findTriple } from './missing-execution.js';
import { relayedChange } from './relayed-change.js';
import { questionSteps } from './step-tables.js';
import { sendersTo } from './view-exercise.js';

/**
 * Shows two executions that every correct process can distinguish, and asks why there is no
 * witness.
 */
export const noWitnessExercise: MakeExercise = (source) => {
  const { chain, random, difficulty, texts, disguise } = source;
  const { model } = chain;
  const relayed = relayedChange(source, 1)?.invalidSteps;
  const section = relayed ?? disguise(findTriple(chain, random));
  const first = section[0];
  const last = section.at(-1);
  const steps = renameSteps([first!, { ...last!, witness: undefined }]);
  const all = comparisons(model, first!.execution, last!.execution);
  const runs = steps.map((it) => unfold(it.execution, model.rounds));
  // Even the shortest list of questions has the process that is only told of the change.
  const isTold = (it: ProcessComparison): boolean => it.process === relayed?.at(-1)?.witness;
  const [correct, ...others] = [
    ...all.filter(isTold),
    ...all.filter((it) => !it.faulty && !isTold(it)),
  ];
  const questions = [...(correct ? [correct] : []), ...all.filter((it) => it.faulty), ...others]
    .slice(0, sizeFor(difficulty, [1, model.n - 1, model.n]))
    .sort((a, b) => a.process - b.process)
    .map(({ process }) => ({
      text: (names: Names) => texts.tooBig.question(processName(names, process)),
      choices: ['crash', 'input', ...processChoices(model.n).toSpliced(process, 1)],
      answers: reasons(process, all, runs, model.rounds),
    }));
  return {
    given: executionsOf(steps),
    exposure: exposureOf(model, { shown: steps }),
    title: texts.tooBig.title,
    task: texts.tooBig.task,
    picture: questionSteps(model, steps, { links: 'none' }),
    questions,
    answer: (names) => all.map((it) => texts.noWitness(it.process, all, names)).join(' '),
  };
};

/** Why a process is not a witness: its crash, its input, or the senders of messages that differ. */
function reasons(
  viewer: number,
  all: readonly ProcessComparison[],
  runs: readonly Run[],
  rounds: number,
): readonly string[] {
  if (all[viewer]!.faulty) return ['crash'];
  if (all[viewer]!.difference?.cause.kind === 'input') return ['input'];
  const differsIn = (round: number, { process, difference }: ProcessComparison) => {
    const [first, second] = runs.map((run) => sendersTo(run, viewer, round).includes(process));
    return first !== second || (first && difference !== undefined && difference.round < round);
  };
  const numbers = Array.from({ length: rounds }, (_, i) => i + 1);
  return all
    .filter((sender) => numbers.some((round) => differsIn(round, sender)))
    .map((it) => `p${it.process}`);
}
