import type { Model } from '../../../../kernel/model/model.js';
import { failuresName, isCleanCrash } from '../../../../model/failures/adversary.js';
import { truncatedNotation } from '../../../../model/notation/notation.js';
import type { Style } from '../../../../report/style.js';
import { columns } from '../../../../report/table.js';
import { grouped, groupedCount } from '../../../../support/text/count.js';
import { list } from '../../../../support/text/list.js';
import type { Names } from '../../../../support/text/names.js';
import type { Reachability } from '../../algorithm/algorithm.js';
import { propertyName } from '../../analyses/explanation.js';
import type { Judgement, Proven } from '../../analyses/plan/refutation.js';
import type { DecisionRounds, ProvenOverview } from '../../analyses/stages/overview.js';
import { renderDecisions } from './decisions.js';
import { percent } from './trials.js';

/*
 * The parts of a `refute` report that show how an algorithm behaves: which checks it reaches, and
 * how early it decides. A `sometimes` check is a condition that the algorithm declares, and that at
 * least one execution must reach.
 */

/** A line for each `sometimes` check. */
export function sometimesLines(
  { sometimes = [] }: Judgement,
  reproduce: ((reached: ReachedCheck) => string) | undefined,
  names: Names,
): readonly string[] {
  return sometimes.flatMap((it) => [
    `  sometimes ${propertyName(it.name)}: ${reachText(it, names)}`,
    ...(reproduce && it.status === 'reached' ? [`    ${reproduce(it)}`] : []),
  ]);
}

/** A `sometimes` check, and an execution that reaches it. */
export type ReachedCheck = Reachability & { readonly status: 'reached' };

function reachText(it: Reachability, names: Names): string {
  if (it.status !== 'reached')
    return it.status === 'never' ? 'never reached' : 'not reached in the executions tried';
  const coin = it.coin === undefined ? '' : ` with coin ${it.coin}`;
  return `reached in ${truncatedNotation(it.execution, names)}${coin}`;
}

/** Paragraphs on how early a proven algorithm decides, and an example execution. */
export function renderOverview(
  { example, sent, decisionRounds }: ProvenOverview,
  model: Model,
  style: Style,
  names: Names,
): string {
  const run = renderDecisions(example, { model, sent, names }, undefined, style);
  const rounds = decisionRounds ? renderRounds(decisionRounds) : '';
  return `${rounds}\nA failure-free execution:\n\n${run}`;
}

function renderRounds({ isSample, executions, byRound }: DecisionRounds): string {
  const never = executions - byRound.reduce((sum, it) => sum + it, 0);
  const rows = [...byRound, never].flatMap((count, round) => {
    const when = round < byRound.length ? `round ${round}` : 'never';
    return count === 0 ? [] : [[when, grouped(count), percent(count / executions)]];
  });
  const counted = isSample
    ? `estimated from ${groupedCount(executions, 'random execution')}`
    : `all ${groupedCount(executions, 'execution')}`;
  return `\nRound in which the last correct process decides (${counted}):\n${columns(rows)}`;
}

/**
 * The round by which an algorithm can decide if only f′ processes fail: min(f′ + 2, f + 1). This
 * also holds for uniform agreement (Charron-Bost and Schiper 2004). With clean crashes it is round
 * 1.
 */
export function earlyDecisionBound(faulty: number, model: Model): number {
  return isCleanCrash(model) ? 1 : Math.min(faulty + 2, model.f + 1);
}

/**
 * What `earlyDecisionBound` bounds for this problem, or undefined if it does not apply. Without
 * uniform agreement it only bounds when a process can stop, and decisions can come a round earlier.
 */
export function boundDescription({
  model,
  problem,
}: Pick<Judgement, 'model' | 'problem'>): string | undefined {
  const { agreement, validity, properties } = problem;
  const has = (...names: string[]): boolean => names.every((it) => properties.includes(it));
  const isConsensus =
    agreement === 1 &&
    ['proposed', 'unanimous'].includes(validity) &&
    has('validity', 'termination');
  if (!isConsensus) return undefined;
  if (isCleanCrash(model))
    return has('agreement') || has('uniform') ? 'bound on deciding with clean crashes' : undefined;
  return failuresName(model) === 'crash' && has('uniform')
    ? "textbook bound on deciding uniformly: min(f'+2, f+1)"
    : undefined;
}

/**
 * For an early-deciding algorithm, the latest decision round for each number of faulty processes.
 */
export function renderLastDecisions(lastDecisions: readonly number[], proven: Judgement): string {
  const bound = boundDescription(proven);
  const rows = lastDecisions.map((round, faulty) => [
    `${faulty}`,
    `round ${round}`,
    ...(bound ? [`round ${earlyDecisionBound(faulty, proven.model)}`] : []),
  ]);
  return columns([["f' faulty", 'last decision after', ...(bound ? [bound] : [])], ...rows]);
}

/** The same in one line. Empty unless the algorithm decides early. */
export function lastDecisionWords({ lastDecisions }: Proven): readonly string[] {
  if (lastDecisions === undefined) return [];
  if (new Set(lastDecisions).size === 1)
    return [`The last decision comes in round ${lastDecisions[0]}, however few processes fail.`];
  const [faulty, rounds] = [[...lastDecisions.keys()], lastDecisions].map((it) =>
    list(it.map(String), 'or'),
  );
  return [`With ${faulty} faulty processes, the correct ones decide by round ${rounds}.`];
}
