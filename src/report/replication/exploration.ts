import type { Run } from '../../events/run.js';
import { type Instance, startOf } from '../../replication/protocol/instance.js';
import { BREAKABLE_RULES } from '../../replication/protocol/rule.js';
import type { Action } from '../../replication/protocol/step.js';
import type { Exploration } from '../../replication/search/explore.js';
import type { ScheduleTotals } from '../../replication/search/schedule.js';
import type { Liveness } from '../../replication/search/stable-leader.js';
import { count, grouped } from '../../text/count.js';
import type { Style } from '../style.js';
import { replayed, smallPicture } from './picture.js';
import { instanceWords, SAFETY_WORDS, violationWords } from './words.js';

/** An exploration that has found a state in which safety is violated. */
export type Violated = Exploration & {
  readonly outcome: Extract<Exploration['outcome'], { readonly kind: 'violated' }>;
};

/** Whether all states of an instance are safe; if not, a shortest run to one that is not. */
export function explorationText(exploration: Exploration, style: Style): string {
  const verdict = `${instanceText(exploration.instance)}${conclusion(exploration, style)}`;
  return isViolated(exploration) ? `${verdict}\n${counterexampleText(exploration)}` : verdict;
}

export function isViolated(exploration: Exploration): exploration is Violated {
  return exploration.outcome.kind === 'violated';
}

/** A shortest run to a violation. */
export function counterexampleRun({ instance, outcome }: Violated): Run {
  return replayed(instance.cluster, startOf(instance), outcome.actions).run;
}

export function counterexampleName({ instance, outcome }: Violated): string {
  return `${instance.cluster.broken ?? 'Multi-Paxos'}: ${violationWords(outcome.violation)}`;
}

/** Which instance is explored, and which rule its servers break. */
function instanceText(instance: Instance): string {
  const { broken } = instance.cluster;
  const rule = broken ? `Broken on purpose: ${broken}, that is, ${BREAKABLE_RULES[broken]}.\n` : '';
  return `Multi-Paxos: ${instanceWords(instance)}.\n${rule}\n`;
}

function counterexampleText(exploration: Violated): string {
  const { instance, outcome } = exploration;
  const picture = smallPicture(counterexampleRun(exploration), counterexampleName(exploration));
  return `A shortest run to it:\n${actionList(instance, outcome.actions)}${picture}`;
}

function conclusion({ outcome, states, transitions, depth }: Exploration, style: Style): string {
  const visited = `${grouped(states)} states, ${grouped(transitions)} transitions`;
  const distance = count(depth, 'action');
  if (outcome.kind === 'violated')
    return (
      `${style.bad('violated')}: ${violationWords(outcome.violation)}.\n` +
      `Found after ${visited}; no violation is nearer than ${distance}.\n`
    );
  if (outcome.kind === 'limit')
    return (
      `${style.warning('incomplete')}: safe in the first ${visited}, up to ${distance} from the ` +
      'start; there are more.\n'
    );
  return (
    `${style.good('safe')}: ${visited}, none further than ${distance} from the start: these ` +
    `are all.\nIn each, ${SAFETY_WORDS}.\n`
  );
}

/** Whether a stable leader decides under every fair schedule; if not, a run that shows it. */
export function livenessText(liveness: Liveness, style: Style): string {
  const { instance, outcome, states, stable, ends } = liveness;
  const head = instanceText(instance);
  if (outcome.kind === 'violated')
    return (
      `${head}${style.bad('not even safe')}: a state can be reached in which safety is ` +
      'violated.\n'
    );
  if (outcome.kind === 'limit')
    return `${head}${style.warning('incomplete')}: there are more states than the limit allows.\n`;
  const found =
    `Of ${grouped(states)} states, a leader is stable in ${grouped(stable)}: it has the last ` +
    'ballot, and no server crashes any more.\n';
  if (outcome.kind === 'decides')
    return (
      `${head}${found}${style.good('live')}: no delivery leads back to an earlier state, so ` +
      `every fair schedule reaches one of the ${grouped(ends)} states where\nnothing is left to ` +
      'deliver; in all of them, everything that was proposed is chosen, and every server has ' +
      'executed it.\n'
    );
  const problem =
    outcome.kind === 'stuck'
      ? `${style.bad('stuck')}: nothing is left to deliver, and not everything is decided:`
      : `${style.bad('not live')}: deliveries can repeat for ever from the state after this:`;
  return `${head}${found}${problem}\n${actionList(instance, outcome.actions)}`;
}

/** Actions from the start of an instance, and what comes of each, numbered from 1. */
function actionList(instance: Instance, actions: readonly Action[]): string {
  return replayed(instance.cluster, startOf(instance), actions).lines(4).join('');
}

/** Whether random schedules were safe, and how much happened in them. */
export function schedulesText(
  { schedules, crashes, learned, executed, found }: ScheduleTotals,
  style: Style,
): string {
  const verdict =
    found === undefined
      ? style.good('safe')
      : `${style.bad('violated')} with seed ${found.seed}: ${violationWords(found.violation)}`;
  return (
    `${verdict}: ${grouped(schedules)} random schedules with ${grouped(crashes)} crashes; ` +
    `servers learned ${grouped(learned)} times what is chosen, and executed ` +
    `${grouped(executed)} commands.\n`
  );
}
