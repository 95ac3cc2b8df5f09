import type { Model } from '../../kernel/model/model.js';
import { defaultRounds } from '../../model/failures/whole-bound.js';
import type { ModelOrigins } from '../../proof/requirements/model-hint.js';
import type { ChainRequirements } from '../../proof/requirements/requirements.js';
import { type Goal, isPartEnough, nounOf, type TextNoun } from '../../proof/verdict/goal.js';
import { modelOf, type StatedModel } from '../model/model-of.js';
import { type QuestionOptions, requiredProblem } from '../model/question.js';

/** The model and the problem with which a command reads a chain file, as `check` does. */
export function modelRequirements(
  options: QuestionOptions & StatedModel & Pick<Goal, 'asksFor' | 'isQuoted'>,
): ChainRequirements {
  const leavesRoundsOpen = !isPartEnough(options) && options.rounds === undefined;
  const problem = requiredProblem(options);
  const model = requiredModel(options, { leavesRoundsOpen, problem });
  // By itself, -r accepts a file's rounds. In `verify` it accepts nothing, so it states a question.
  const asksOnlyRounds =
    options.asksFor !== 'finished-proof' && Object.keys(model ?? {}).join() === 'rounds';
  return {
    model,
    ...(asksOnlyRounds && { asksOnlyRounds }),
    problem,
    origins: originsOf(options, nounOf(options)),
    allowsFewerRounds: true,
    ...(options.processes !== undefined && { replacesN: true }),
    ...(leavesRoundsOpen && { leavesRoundsOpen }),
    ...(options.question.isByzantine && { isByzantine: true }),
  };
}

/** The required fields of the model. `rounds` defaults to f if f is given. */
function requiredModel(
  options: StatedModel,
  { leavesRoundsOpen, problem }: Pick<ChainRequirements, 'leavesRoundsOpen' | 'problem'>,
): Partial<Model> | undefined {
  const { processes: n, faulty: f, rounds = f, failures, values } = options;
  if (n !== undefined && f !== undefined) {
    const model = modelOf({ ...options, processes: n, faulty: f });
    const question = { ...model, ...(problem && { problem }) };
    return leavesRoundsOpen ? { ...model, rounds: defaultRounds(question) } : model;
  }
  const given = Object.entries({ n, f, rounds, failures, values }).filter(
    ([, value]) => value !== undefined,
  );
  return given.length === 0 ? undefined : Object.fromEntries(given);
}

/** The rounds default to f, and any option for the model asks about crashes and two values. */
function originsOf(
  { processes, faulty, rounds, failures, values }: StatedModel,
  noun: TextNoun,
): ModelOrigins {
  const given = {
    '-f': faulty,
    '-n': processes,
    '--rounds': rounds,
    '--failures': failures,
    '--values': values,
  };
  const typed = Object.entries(given).filter(([, value]) => value !== undefined);
  const originOf = (option: keyof typeof given): ModelOrigins['n'] => {
    const words = typed.find(([it]) => it === option) ?? typed[0] ?? [];
    return { option, requiredBy: words.join(' ') };
  };
  return {
    n: originOf('-n'),
    f: originOf('-f'),
    rounds: originOf('--rounds'),
    failures: originOf('--failures'),
    values: originOf('--values'),
    noun,
  };
}
