/* What `refute` says before it has a verdict. Nothing here may sound like a proof. */

import { duration, percentage, progressText, remainingText } from '../../../../report/progress.js';
import { groupedCount } from '../../../../support/text/count.js';
import type { SearchProgress } from '../../algorithm/limits.js';
import type { ForgedMessages, SearchOutline, StageOutline } from '../../algorithm/plan-progress.js';

const STAGE_NAMES: Readonly<Record<StageOutline['kind'], string>> = {
  load: 'loading the algorithm',
  impossibility: 'following the impossibility argument',
  chain: "following the lower bound's chain",
  trials: 'trying coins along the chain',
  random: 'random search',
  merged: 'exhaustive search',
  each: 'exhaustive search',
  suggested: 'trying likely executions',
  'plain-runs': 'comparing with plain runs',
  counterexample: 'shrinking the counterexample',
  confirm: 'confirming the counterexample',
  fault: 'shrinking the failing execution',
  sometimes: 'looking for "sometimes" examples',
  malformed: 'trying malformed messages',
  summary: 'preparing the report',
  'smaller-sizes': 'trying smaller sizes',
};

const FORGED_NAMES: Readonly<Record<ForgedMessages, string>> = {
  own: "each process's own messages",
  whole: 'whole forged messages',
  mixed: 'some mixtures of messages',
  damaged: 'some damaged messages',
  'edit-replaced': 'edited messages (a part replaced)',
  'edit-added': 'edited messages (an item added)',
  'edit-longer': 'edited messages (a longer list)',
  'edit-damaged': 'edited messages (a part damaged)',
};

/**
 * For example, "whole forged messages: 1,200 steps, 40 % of round 2 of 3".
 * @param seconds the time spent in the current stage
 */
export function searchProgressText(progress: SearchProgress, seconds: number): string {
  const { plan, tried = 0, steps = 0, share = 0, round, unit } = progress;
  if (!plan && progress[unit] === 0) return STAGE_NAMES.load;
  if (!plan) {
    const task = { doing: 'tried', unit: unit + roundText(progress) };
    return progressText(task, progress[unit], seconds);
  }
  const { current } = plan;
  if (steps === 0) return STAGE_NAMES[current.kind];
  const forged = current.kind === 'merged' && current.forged;
  const name = forged ? FORGED_NAMES[forged] : STAGE_NAMES[current.kind];
  const counted =
    current.kind === 'random' || current.kind === 'each'
      ? `${name}: ${groupedCount(tried, 'execution')}`
      : `${name}: ${groupedCount(steps, 'step')}`;
  if (current.kind === 'random' && tried > 0)
    return `${counted}, ${remainingText(tried / current.executions, seconds)}`;
  if (current.kind !== 'merged' || !round) return counted;
  const part = share > 0 ? `${percentage(share)} of ` : '';
  return `${counted}, ${part}round ${round.now} of ${round.of}`;
}

/** The line that a slow stage leaves on the terminal. */
export function passedStageText(stage: SearchOutline, seconds: number): string {
  return `no violation in ${searchName(stage)}, after ${duration(seconds)}`;
}

/** How far an interrupted search got, and which of its stages had passed. */
export function interruptedText(progress: SearchProgress): string {
  const { executions, states, isFound, plan } = progress;
  const tried = states > 0 ? groupedCount(states, 'state') : groupedCount(executions, 'execution');
  if (isFound) {
    const found = `found a counterexample after ${tried}`;
    return `interrupted: ${found}, but had not finished shrinking it\n`;
  }
  const headline = `interrupted: no counterexample found after ${tried}${roundText(progress)}\n`;
  if (!plan?.passed.length) return headline;
  const stages = plan.passed.map((stage) => `  ${searchName(stage)}\n`).join('');
  return `${headline}This is not a proof, but these stages had passed:\n${stages}`;
}

function searchName(stage: SearchOutline): string {
  const coin = stage.coin === undefined ? '' : ` for coin ${stage.coin}`;
  if (stage.kind === 'each') return `the exhaustive search${coin}`;
  if (stage.kind === 'random') {
    const edits = stage.isEdited ? ' with several edits' : '';
    return `${groupedCount(stage.executions, 'random execution')}${edits}${coin}`;
  }
  const scope = stage.isSample ? 'a sample of executions' : 'the search';
  const search = stage.forged
    ? `${scope} with ${FORGED_NAMES[stage.forged]}`
    : 'the exhaustive search';
  return `${search}${coin}${stage.skipsExceptions ? ', except where the algorithm throws' : ''}`;
}

function roundText({ round }: SearchProgress): string {
  return round === undefined ? '' : ` (round ${round.now} of ${round.of})`;
}
