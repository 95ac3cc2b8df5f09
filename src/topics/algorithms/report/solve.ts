import type { Model } from '../../../kernel/model/model.js';
import { failuresName, isByzantine } from '../../../model/failures/adversary.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { deadlineClause, problemName } from '../../../model/problem/describe.js';
import type { Answer } from '../../../report/answer.js';
import type { Style } from '../../../report/style.js';
import { columns } from '../../../report/table.js';
import { count, groupedCount } from '../../../support/text/count.js';
import { exactNumber } from '../../../support/text/json.js';
import type { Budget } from '../analyses/solve/budget.js';
import type { EarliestDeadlines } from '../analyses/solve/earliest.js';
import type { Impossibility, Possibility } from '../analyses/solve/evidence.js';
import { type KnownAlgorithm, knownAlgorithms } from '../analyses/solve/known-results.js';
import type { RoundBounds } from '../analyses/solve/solve.js';
import { executionScope, inputValuesSentence } from './refute/judgement.js';

const OUTCOMES = {
  solved: 'holds',
  possible: 'holds',
  impossible: 'fails',
  incomplete: 'incomplete',
} as const;

type SolveVerdict = keyof typeof OUTCOMES;

interface Asking {
  /** The number of rounds that the user asked about, if any. */
  readonly asked: number | undefined;
  readonly budget: Budget;
  /** Sentences for the end of the text. */
  readonly notes: readonly string[];
}

/**
 * The answer of `solve`: how many rounds a problem needs. In `bounds`, `impossible` is the evidence
 * for the lower bound, `possible` is an algorithm, and `theorem` says why no number of rounds is
 * enough, if that is so.
 */
export function boundsAnswer(model: Model, bounds: RoundBounds, asking: Asking): Answer {
  const { asked, budget, notes } = asking;
  const { impossible, possible, theorem } = bounds;
  const [verdict, claim] = claimOf(model, bounds, asked);
  const rows = [impossible, possible].flatMap((it) =>
    it ? [[roundsText(it), it.kind, evidenceText(it)]] : [],
  );
  const isOpen = verdict === 'incomplete';
  const known = isOpen ? uncheckedBound(budget, possible) : undefined;
  // With Byzantine failures there is no search, so finding no algorithm means little.
  const mayBeUnsolvable = !possible && !isByzantine(model) && knownAlgorithms(model).length === 0;
  const remarks = [
    theorem && THEOREMS[theorem],
    ...scopeSentences(possible),
    model.problem?.deadline && possible && NOT_STOPPING,
    isOpen && mayBeUnsolvable && 'No algorithm was found, so the problem may be unsolvable.',
    isOpen && whyIncomplete(model, budget, possible),
    ...notes,
  ];
  const headline = `${claim} ${sizeText(model)}${deadlineClause(model.problem)}`;
  return answerOf(model, verdict, headline, rows, remarks, {
    rounds: verdict === 'solved' ? possible!.rounds : (asked ?? null),
    atLeast: theorem ? null : (impossible?.rounds ?? -1) + 1,
    atMost: possible?.rounds ?? null,
    theorem,
    impossible: impossible && evidenceData(impossible),
    possible: possible && evidenceData(possible),
    unchecked: known && { rounds: known.rounds, algorithm: known.name },
  });
}

function claimOf(
  model: Model,
  { impossible, possible, theorem }: RoundBounds,
  asked: number | undefined,
): readonly [SolveVerdict, string] {
  const name = nameOf(model);
  const minRounds = (impossible?.rounds ?? -1) + 1;
  if (theorem) return ['impossible', `no number of rounds is enough for ${name}`];
  if (asked !== undefined && possible)
    return ['possible', `${name} can be solved in ${count(asked, 'round')}`];
  if (asked !== undefined && minRounds > asked)
    return ['impossible', `${name} cannot be solved in ${count(asked, 'round')}`];
  if (possible?.rounds === minRounds)
    return ['solved', `${name} needs exactly ${count(minRounds, 'round')}`];
  const upperBoundText = possible ? ` and at most ${possible.rounds}` : '';
  return ['incomplete', `${name} needs at least ${count(minRounds, 'round')}${upperBoundText}`];
}

const THEOREMS: Readonly<Record<NonNullable<RoundBounds['theorem']>, string>> = {
  'message-loss':
    'The same construction works for any number of rounds, as in the Two Generals problem.',
  byzantine: 'Without signatures, Byzantine agreement needs n > 3f.',
  'two-halves':
    'The same construction works for any number of rounds, because uniform agreement with ' +
    'general omissions needs n > 2f: two halves of the processes are like the two generals.',
  'quiet-round': 'Nothing fails in the last round, so the chain stays valid with more rounds.',
};

const NOT_STOPPING =
  'A process that has decided keeps sending. Stopping early is harder, and has other bounds.';

/**
 * The answer of `solve --early`. `rows` has the earliest decision round for each number of
 * failures, and `together` says whether one algorithm can meet all those deadlines.
 */
export function earliestAnswer(
  model: Model,
  { rows, together }: EarliestDeadlines,
  budget: Budget,
  notes: readonly string[],
): Answer {
  const deadline = rows.map(({ round, possible }) => (possible ? round : null));
  const areAllKnown = !deadline.includes(null);
  const verdict = areAllKnown && together ? 'solved' : 'incomplete';
  const subject = `${nameOf(model)} in ${count(model.rounds, 'round')} ${sizeText(model)}`;
  const headline = areAllKnown
    ? `the earliest deadline is ${deadline.join()} for ${subject}`
    : `not all deadlines are known for ${subject}`;
  const table = rows.map(({ round, impossible, possible }, faulty) => [
    count(faulty, 'failure'),
    `round ${round}${possible ? '' : ' or later'}`,
    impossible ? `not earlier: ${evidenceText(impossible)}` : '',
  ]);
  const joint =
    together?.kind === 'possible'
      ? `All these deadlines are met by ${evidenceText(together)}.`
      : together && `No algorithm meets them all at once: ${evidenceText(together)}.`;
  return answerOf(
    model,
    verdict,
    headline,
    table,
    [joint ?? whyIncomplete(model, budget), NOT_STOPPING, ...notes],
    {
      rounds: model.rounds,
      deadline,
      isMetTogether: together ? together.kind === 'possible' : null,
    },
  );
}

function answerOf(
  model: Model,
  verdict: SolveVerdict,
  headline: string,
  rows: readonly (readonly string[])[],
  remarks: readonly (string | false | undefined)[],
  data: object,
): Answer {
  const { n, f, problem = { validity: 'weak' } } = model;
  const outcome = OUTCOMES[verdict];
  const colour = ({ holds: 'good', fails: 'bad', incomplete: 'warning' } as const)[outcome];
  const text = (style: Style): string =>
    `${style[colour](verdict)}: ${headline}\n${columns(rows, style)}` +
    remarks.map((remark) => (remark ? `${remark}\n` : '')).join('');
  return {
    outcome,
    text: ({ style }) => text(style),
    data: { verdict, model: { n, f, failures: failuresName(model) }, problem, ...data },
  };
}

/** A model without a problem has weak validity, which matters for an algorithm. */
function nameOf(model: Model): string {
  return problemName({ problem: { validity: 'weak' }, ...model });
}

function sizeText(model: Model): string {
  return `with n=${count(model.n, 'process')} and ${failuresOf(model).budget(model.f)}`;
}

function roundsText(evidence: Impossibility | Possibility): string {
  const isAny = evidence.kind === 'impossible' && evidence.by === 'windows';
  return isAny ? 'any number of rounds' : count(evidence.rounds, 'round');
}

/**
 * A lower bound's evidence is a `chain`, a `proof` that abbreviates one with lemmas, or the
 * `windows` (executions) of the hexagon argument for Byzantine failures with n ≤ 3f.
 */
function evidenceText(evidence: Impossibility | Possibility): string {
  if (evidence.kind === 'possible') return `${algorithmText(evidence)}, proven by refute`;
  if (evidence.by === 'chain')
    return `a chain of ${groupedCount(Number(evidence.links), 'link')}, accepted by check`;
  return `${evidence.by === 'proof' ? 'a proof with lemmas' : 'the hexagon'}, accepted by check`;
}

function algorithmText({ bundled }: Possibility): string {
  return bundled === undefined ? 'a decision table' : `the algorithm ${bundled}`;
}

/** No search covers everything that a Byzantine process can send. */
function scopeSentences(possible: Possibility | undefined): readonly string[] {
  if (possible === undefined) return [];
  const { proven } = possible;
  const covers = proven.forgeries ? [`The algorithm's proof covers ${executionScope(proven)}`] : [];
  return [...covers, inputValuesSentence(proven.model)];
}

/** A known algorithm that would improve the upper bound if it could be checked. */
function uncheckedBound({ unchecked }: Budget, possible?: Possibility): KnownAlgorithm | undefined {
  return unchecked && (!possible || unchecked.rounds < possible.rounds) ? unchecked : undefined;
}

function whyIncomplete(model: Model, budget: Budget, possible?: Possibility): string {
  const known = uncheckedBound(budget, possible);
  const { suggestedLimit } = budget;
  const advice = suggestedLimit ? `, or try --limit ${suggestedLimit}` : '';
  if (known)
    return (
      `The algorithm ${known.name} is known to take ${count(known.rounds, 'round')}, but that ` +
      `was not checked at this size. Use a smaller n or f${advice}.`
    );
  return isByzantine(model)
    ? 'With Byzantine failures, only the known proofs and the bundled algorithms are tried.'
    : `There are too many executions to search. Use a smaller n or f${advice}.`;
}

function evidenceData(evidence: Impossibility | Possibility): object {
  const { rounds } = evidence;
  if (evidence.kind === 'possible') return { rounds, algorithm: evidence.bundled ?? 'table' };
  if (evidence.by === 'windows') return { by: evidence.by };
  return { rounds, by: evidence.by, links: exactNumber(evidence.links) };
}
