import type { Path } from '../../kernel/model/model.js';
import { list } from '../../support/text/list.js';
import type { ResultDifference, ValueDifference } from '../replay/differences.js';

/** Whether the other value is still `expected`, or only `was` before an update. */
type Tense = 'expected' | 'was';

/** A line for each difference, apart from those that only follow from another one. */
export function differenceLines(
  differences: readonly ResultDifference[],
  tense: Tense = 'expected',
): readonly string[] {
  const facts = differences.flatMap((it) => (it.kind === 'fact' ? it : []));
  const subjectsOf = (name: string): ReadonlySet<unknown> =>
    new Set(facts.filter(({ path }) => path[0] === name).map((it) => it.subject));
  const verdicts = subjectsOf('verdict');
  const claims = subjectsOf('claim');
  // Each verdict and each claim comes with its own set of facts.
  const follows = (it: ResultDifference): boolean =>
    it.kind === 'fact' &&
    it.path.length === 1 &&
    it.path[0] !== 'verdict' &&
    (it.found === undefined || it.expected === undefined) &&
    (verdicts.has(it.subject) || (claims.has(it.subject) && it.path[0] !== 'claim'));
  return [...new Set(differences.filter((it) => !follows(it)).map((it) => textOf(it, tense)))];
}

/**
 * Like `differenceLines`, for a scenario whose figure has changed too. The facts that describe what
 * it shows, such as its executions, then get one line together.
 */
export function figureResultLines(
  differences: readonly ResultDifference[],
  tense: Tense = 'expected',
): readonly string[] {
  const others: ResultDifference[] = [];
  const changedFacts = new Set<string>();
  for (const difference of differences) {
    const name = difference.kind === 'fact' ? difference.path[0] : undefined;
    if (name === undefined || VERDICT_FACTS.has(name)) others.push(difference);
    else changedFacts.add(JSON.stringify(name));
  }
  const summary =
    changedFacts.size > 0 ? [`the result has changed in ${list([...changedFacts])}`] : [];
  return [...differenceLines(others, tense), ...summary];
}

const VERDICT_FACTS: ReadonlySet<unknown> = new Set(['verdict', 'status', 'claim']);

function textOf(difference: ResultDifference, tense: Tense): string {
  switch (difference.kind) {
    case 'exit': {
      const { found, expected, stderr } = difference;
      const [reason = '', next = ''] = stderr.trim().split('\n');
      const hint = next.replace(/^\s*hint: (.*)|.*/, (_, advice) => (advice ? ` (${advice})` : ''));
      return `exit ${found}, ${tense} ${expected}${reason === '' ? '' : `: ${reason}${hint}`}`;
    }
    case 'fact':
      return (difference.subject ? `${difference.subject}: ` : '') + factText(difference, tense);
    case 'json':
      return valueText(
        `${difference.path.length > 0 ? `${nameOf(difference.path)} in ` : ''}the JSON`,
        difference,
        tense,
      );
    default:
      return difference.message;
  }
}

function factText(difference: ValueDifference, tense: Tense): string {
  const { path, found, expected } = difference;
  if (path.join() === 'verdict' && found === 'accepted' && expected === 'sketch')
    return 'the chain has no gap, so it is not a sketch';
  if (path.join() === 'claim' && expected === 'bound') return 'the lower bound is not proven';
  if (path.join() === 'claim' && found === 'bound')
    return `the lower bound is proven, which ${tense === 'was' ? 'is new' : 'was not expected'}`;
  if (isNewError(difference)) return `there is a new error, ${errorText(found)}`;
  if (path[0] === 'errors' && path.length === 2 && found === undefined)
    return `the error ${errorText(expected)} does not occur`;
  return valueText(nameOf(path), difference, tense);
}

export function isNewError({ path, expected }: ValueDifference): boolean {
  return path[0] === 'errors' && path.length === 2 && expected === undefined;
}

function errorText(error: unknown): string {
  const { code, ...place } = Object(error);
  const parts = Object.entries(place).map(([key, it]) => `${key} ${JSON.stringify(it)}`);
  return parts.length === 0 ? code : `${code} (${parts.join(', ')})`;
}

function valueText(name: string, { found, expected }: ValueDifference, tense: Tense): string {
  const now = found === undefined ? 'missing' : JSON.stringify(found);
  if (expected !== undefined) return `${name} is ${now}, ${tense} ${JSON.stringify(expected)}`;
  return `${name} is ${now}, which ${tense === 'was' ? 'is new' : 'was not expected'}`;
}

const FACT_NAMES: ReadonlyMap<string, string> = new Map([
  ['verdict', 'the verdict'],
  ['errorCode', 'the error'],
  ['errorLine', "the error's line"],
]);

/** A path in words, such as `"n" of "model"` or `item 3 of "executions"`. */
function nameOf(path: Path): string {
  return (
    FACT_NAMES.get(path.join()) ??
    path
      .map((key) => (typeof key === 'number' ? `item ${key + 1}` : JSON.stringify(key)))
      .reverse()
      .join(' of ')
  );
}
