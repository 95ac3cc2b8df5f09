import type { Claim } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { defaultRounds } from '../../model/failures/whole-bound.js';
import { readExecution } from '../../proof/read/execution.js';
import type { ModelOrigins } from '../../proof/requirements/model-hint.js';
import type { ChainRequest, ChainRequirements } from '../../proof/requirements/requirements.js';
import { Reading } from '../../support/input/reading.js';
import { modelOf, type StatedModel, type WholeBoundOption } from '../model/model-of.js';
import { type QuestionOptions, requiredProblem } from '../model/question.js';
import { parseEndpoint } from './execution.js';

/** Command-line requirements on a chain, besides its model. */
export interface RequirementOptions extends QuestionOptions, WholeBoundOption {
  /** Without it, a chain is accepted for whatever it proves. */
  readonly claim?: Claim | undefined;
  readonly first?: number | undefined;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly requireWitnesses?: true | undefined;
  readonly minLinks?: number | undefined;
}

/** Converts the options. @throws CommandError if `--from` or `--to` is invalid in the model */
export function requirementsFrom(
  options: RequirementOptions & StatedModel,
): Pick<ChainRequest, 'requirements' | 'ends'> {
  const { claim, first, requireWitnesses: witnesses, minLinks: links } = options;
  const required = modelRequirements(options);
  const { model } = required;
  // What the options do not say about n, f or r has to wait for the chain's own model.
  const endpoint = (key: 'from' | 'to', own?: Model): Execution | undefined => {
    const text = options[key];
    if (text === undefined) return undefined;
    const read = readExecution(text, {
      model: model ?? {},
      reading: new Reading(false, first),
    });
    const needsOwn = read.kind === 'no-execution' && read.needs !== undefined;
    if (needsOwn && own === undefined) return undefined;
    return parseEndpoint(text, `--${key}`, first, needsOwn ? own : model);
  };
  return {
    requirements: {
      ...required,
      from: endpoint('from'),
      to: endpoint('to'),
      witnesses,
      links,
      claim,
    },
    ends: (own) => ({ from: endpoint('from', own), to: endpoint('to', own) }),
  };
}

/** The model and the problem with which a command reads a chain file, as `check` does. */
export function modelRequirements(
  options: QuestionOptions & StatedModel & WholeBoundOption,
): ChainRequirements {
  const leavesRoundsOpen = !options.asksForPart && options.rounds === undefined;
  const problem = requiredProblem(options);
  const model = requiredModel(options, { leavesRoundsOpen, problem });
  // By itself, -r accepts a file's rounds. In `verify` it accepts nothing, so it states a question.
  const asksOnlyRounds = !options.isWholeBound && Object.keys(model ?? {}).join() === 'rounds';
  return {
    model,
    ...(asksOnlyRounds && { asksOnlyRounds }),
    problem,
    origins: originsOf(options),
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
function originsOf({ processes, faulty, rounds, failures, values }: StatedModel): ModelOrigins {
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
  };
}
