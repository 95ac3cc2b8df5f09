import type { Style } from '../../../report/style.js';
import { count, grouped, groupedCount } from '../../../support/text/count.js';
import { DEFAULT_NAMES, type Names } from '../../../support/text/names.js';
import { type Instance, startOf } from '../protocol/instance.js';
import { type Recording, recordActions } from '../protocol/run-recorder.js';
import type { Action } from '../protocol/step.js';
import type { Exploration } from '../search/explore.js';
import type { ScheduleTotals } from '../search/schedule.js';
import type { Liveness } from '../search/stable-leader.js';
import type { Account } from './phases/phase-picture.js';
import { actionLines, deliveredOnly, type MessagesChoice, smallPicture } from './picture.js';
import { brokenRuleText, describeInstance, SAFETY_WORDS, violationText } from './text.js';

/*
 * The reports of `replicate explore`, `live` and `schedules`. An exploration model-checks an
 * instance: a Multi-Paxos cluster with bounds on its slots, ballots and crashes. The instance may
 * break one protocol rule on purpose.
 */

const FIVE_SERVER_STORY = 'scenarios/replication/replicate-without-promise-not-raised/story.json';

/** An exploration that has found a state in which safety is violated. */
export type Violated = Exploration & {
  readonly outcome: Extract<Exploration['outcome'], { readonly kind: 'violated' }>;
};

/** The verdict of an exploration, followed by a shortest counterexample if there is one. */
export function explorationText(
  exploration: Exploration,
  style: Style,
  choice: MessagesChoice,
): string {
  const { instance, outcome } = exploration;
  const verdict = `${conclusion(exploration, style)}\n${instanceText(instance)}`;
  if (isViolated(exploration)) return `${verdict}\n${counterexampleText(exploration, choice)}`;
  return outcome.kind === 'holds' && instance.cluster.broken
    ? `${verdict}This does not show that the rule is unnecessary. A larger instance can fail.\n`
    : verdict;
}

export function isViolated(exploration: Exploration): exploration is Violated {
  return exploration.outcome.kind === 'violated';
}

/** A shortest run to a violation. */
export function counterexampleRun({ instance, outcome }: Violated): Recording {
  const recording = recordActions(instance.cluster, startOf(instance), outcome.actions);
  return deliveredOnly(recording, { keepSteps: true });
}

/** The title and caption of the counterexample's figure. */
export function counterexampleAccount(
  { instance, outcome: { violation } }: Violated,
  names: Names,
): Account {
  const title = `Multi-Paxos violates ${violationText(violation, names)}`;
  return { title, caption: brokenRuleText(instance.cluster), names, violation };
}

/** Describes the instance and the rule that its servers break. */
function instanceText(instance: Instance): string {
  const rule = brokenRuleText(instance.cluster);
  return `Instance: ${describeInstance(instance)}.\n${rule ? `${rule}\n` : ''}`;
}

function counterexampleText(exploration: Violated, choice: MessagesChoice): string {
  const { instance, outcome } = exploration;
  const account = counterexampleAccount(exploration, DEFAULT_NAMES);
  const picture = smallPicture(counterexampleRun(exploration), account, choice);
  return `Counterexample:\n${actionList(instance, outcome.actions)}${picture}`;
}

function conclusion(exploration: Exploration, style: Style): string {
  const { instance, outcome, states, transitions, depth } = exploration;
  const visited = `${grouped(states)} states and ${grouped(transitions)} transitions`;
  const distance = count(depth, 'action');
  if (outcome.kind === 'violated')
    return (
      `${style.bad('violated')}: ${violationText(outcome.violation, DEFAULT_NAMES)}.\n` +
      `Found after ${visited}. A shortest counterexample has ${distance}.\n`
    );
  if (outcome.kind === 'limit')
    return (
      `${style.warning('incomplete')}: reached the state limit without finding a violation.\n` +
      `Checked ${visited}, to a depth of ${distance}.\n`
    );
  const { broken, servers } = instance.cluster;
  if (broken === 'promise-not-raised' && servers < 5)
    return (
      `${style.warning('safe')} only at this size: breaking this rule is unsafe, but its ` +
      `violation needs five servers.\nChecked all ${visited}.\n` +
      'Five servers have too many states to search, so this story shows the violation:\n' +
      `  ${FIVE_SERVER_STORY}\n`
    );
  return (
    `${style.good('safe')}: checked all ${visited}, to a depth of ${distance}.\n` +
    `In every state, ${SAFETY_WORDS}.\n`
  );
}

/** The liveness verdict, followed by a counterexample if there is one. */
export function livenessText(liveness: Liveness, style: Style): string {
  const { instance, outcome, states, stable, ends } = liveness;
  const details = `\n${instanceText(instance)}`;
  if (outcome.kind === 'violated')
    return `${style.bad('not even safe')}: a reachable state violates safety.\n${details}`;
  if (outcome.kind === 'limit')
    return `${style.warning('incomplete')}: reached the state limit.\n${details}`;
  const found =
    `In ${grouped(stable)} of ${grouped(states)} states, a leader is stable: it holds the last ` +
    'ballot and no more servers crash.\n';
  if (outcome.kind === 'decides')
    return (
      `${style.good('live')}: a stable leader decides under every fair schedule.\n` +
      `In all ${grouped(ends)} final states, every proposal has been chosen, and all servers ` +
      'have executed it.\n' +
      `${details}${found}`
    );
  const problem =
    outcome.kind === 'stuck'
      ? `${style.bad('stuck')}: no messages remain, but some slots are undecided.`
      : `${style.bad('not live')}: deliveries can repeat forever.`;
  const actions = actionList(instance, outcome.actions);
  return `${problem}\n${details}${found}\nCounterexample:\n${actions}`;
}

/** A numbered list of actions and their effects, starting from the initial state. */
function actionList(instance: Instance, actions: readonly Action[]): string {
  return actionLines(instance.cluster, startOf(instance), actions, 4).join('');
}

/** The verdict on a batch of random schedules, with totals. */
export function schedulesText(
  { schedules, crashes, learned, executed, found }: ScheduleTotals,
  style: Style,
): string {
  const verdict =
    found === undefined
      ? `${style.good('safe')}: no schedule violated safety`
      : `${style.bad('violated')} with seed ${found.seed}: ` +
        violationText(found.violation, DEFAULT_NAMES);
  return (
    `${verdict}.\nRan ${groupedCount(schedules, 'random schedule')} with ` +
    `${groupedCount(crashes, 'crash', 'crashes')}. Servers learned ` +
    `${groupedCount(learned, 'chosen value')} and executed ${groupedCount(executed, 'command')}.\n`
  );
}
