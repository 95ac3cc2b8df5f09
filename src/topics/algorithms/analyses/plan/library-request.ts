import { deadlineFault, VALIDITIES } from '../../../../kernel/model/model.js';
import type { ProblemChoice } from '../../../../model/problem/problem.js';
import { contradictionIn, PROBLEM_NAMES, questionOf } from '../../../../model/problem/question.js';
import { editDistance } from '../../../../support/text/closest.js';
import { quote } from '../../../../support/text/json.js';
import { list } from '../../../../support/text/list.js';
import { modelWith } from '../../algorithm/setting-model.js';
import type { Request } from './request.js';

/** Names for an option that a user knows from the command line. */
const COMMAND_LINE_NAMES: ReadonlyMap<string, string> = new Map([
  ['processes', 'n'],
  ['faulty', 'f'],
  ['r', 'rounds'],
  ['property', 'properties'],
]);

const OPTIONS = Object.keys({
  n: true,
  f: true,
  rounds: true,
  failures: true,
  forge: true,
  signatures: true,
  values: true,
  valueNames: true,
  problem: true,
  agreement: true,
  validity: true,
  uniform: true,
  deadline: true,
  properties: true,
  coin: true,
  assumeStateless: true,
  method: true,
  shrinkLimit: true,
  smallest: true,
  explain: true,
  isTraced: true,
  overview: true,
} satisfies Record<keyof Request, true>);

type LibraryOptions = Omit<Request, 'method'>;

/**
 * Resolves the `problem` in a program's options, and warns about whatever is ignored. Programs pass
 * their own settings along, so nothing here is an error.
 * @param moreOptions the caller's options besides those of `refute`
 */
export function libraryRequest<Options extends LibraryOptions>(
  options: Options,
  moreOptions: readonly string[] = [],
): Options {
  const known = [...OPTIONS, ...moreOptions];
  for (const [key, value] of Object.entries(options)) {
    const meant = value === undefined || known.includes(key) ? undefined : meantOption(key, known);
    if (meant) warn(`the unknown option ${quote(key)} is ignored; did you mean ${quote(meant)}?`);
  }

  const { problem } = options;
  if (problem === undefined || problem === null) return options;
  const choice = typeof problem === 'object' ? partsOf(problem, options) : named(problem, options);
  if (typeof choice === 'string') warn(`the option "problem" is ignored, because ${choice}`);
  // The caller's own value may be one that cannot be sent to another process.
  return { ...options, problem: undefined, ...(typeof choice !== 'string' && choice) };
}

function meantOption(key: string, known: readonly string[]): string | undefined {
  const typed = key.replace(/[-_]/g, '').toLowerCase();
  // Any letter is one edit away from `n`, so a short name must have the same letters.
  const isNear = (option: string): boolean =>
    editDistance(typed, option.toLowerCase()) <= (option.length > 4 ? 1 : 0);
  return COMMAND_LINE_NAMES.get(key) ?? known.find(isNear);
}

/** The parts of a named problem, or the reason why the name cannot be used. */
function named(problem: unknown, options: LibraryOptions): ProblemChoice | string {
  const name = PROBLEM_NAMES.find((it) => it === problem);
  if (name === undefined)
    return `it is not ${list(
      PROBLEM_NAMES.map((it) => quote(it)),
      'or',
    )}`;
  const fields = { ...options, problem: name };
  const contradiction = contradictionIn(fields);
  return contradiction
    ? `it requires ${contradiction.required}, which contradicts "${contradiction.field}"`
    : questionOf(fields).stated;
}

/** The parts of a model's problem, or why they cannot be used. The other options override them. */
function partsOf(problem: ProblemChoice, options: LibraryOptions): ProblemChoice | string {
  const { validity, uniform, deadline } = problem;
  if ((validity ?? uniform ?? deadline) === undefined)
    return 'it has no validity, uniform or deadline';
  if (validity !== undefined && !VALIDITIES.includes(validity))
    return `its validity is not ${list(VALIDITIES, 'or')}`;
  if (uniform !== undefined && typeof uniform !== 'boolean')
    return 'its field "uniform" is not true or false';
  const { failures } = modelWith(options, 0);
  if (deadline !== undefined && (!Array.isArray(deadline) || deadlineFault(deadline, failures)))
    return 'its deadline is not valid';
  return {
    validity: options.validity ?? validity,
    uniform: options.uniform ?? uniform,
    deadline: options.deadline ?? deadline,
  };
}

/** A web page has no process warnings. */
function warn(message: string): void {
  if (typeof globalThis.process?.emitWarning === 'function')
    process.emitWarning(message, 'SameviewWarning');
  else console.warn(`sameview: ${message}`);
}
