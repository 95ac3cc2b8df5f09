import { children, type Derivation } from '../../similarity/chain/derivation.js';
import { compare } from '../../similarity/link/comparison.js';
import { plural } from '../../support/text/count.js';
import { processNames } from '../../support/text/list.js';
import { type Names, processName } from '../../support/text/names.js';
import { inputTitle, LAST_ROUND_REASON, stepHeading, stepRange } from '../levels/move-words.js';
import type { Effect } from './effect.js';
import type { Plan, PlanSign, PlanStep } from './plan.js';
import type { PlanSegment } from './segments.js';

/* What the figure and the explorers say about a plan. Each sentence is checked on the links. */

/**
 * Returns a heading such as `Step 1. Silence p0 from round 2`, for the step's own ≈ or another that
 * follows it.
 */
export function headingOf(step: PlanStep, names: Names, segment = step.segment): string {
  const { number } = step;
  if (segment.level.parent)
    return stepHeading(number, titleOf(segment, names), {
      isBackwards: segment.isForwards !== step.segment.isForwards,
    });
  const unheard = unheardIn(step);
  const title = segment.kind === 'input' ? 'change the input' : 'change the inputs';
  return stepHeading(
    number,
    unheard === undefined ? title : inputTitle(processName(names, unheard)),
  );
}

/** The process that the previous step has silenced, if this one then changes its input. */
function unheardIn({ continues, signs }: PlanStep): number | undefined {
  const change = signs[0]!.segments[0];
  if (continues === undefined || change?.kind !== 'input') return undefined;
  const { kind, isForwards, round, process, level } = continues.segment;
  const isUnheard = kind === 'silence' && isForwards && round === 1 && level.faulty.length <= 1;
  return isUnheard && process === change.process ? process : undefined;
}

function titleOf(segment: PlanSegment, names: Names): string {
  if (segment.level.chain.model.rounds === 1) return actionOf(segment, names);
  const clauseOf = (effect: Effect): string => {
    const { kind, round } = effect;
    if (kind === 'silence') return `${actionOf(effect, names)} from round ${round}`;
    // The step's row shows what becomes of the later messages.
    return `${actionOf({ ...effect, kind: 'messages' }, names)} in round ${round}`;
  };
  return (segment.senders ?? [segment]).map(clauseOf).join(', and ');
}

/** What a segment changes, such as `lose p0→p3`. */
function actionOf({ kind, isForwards, process, receivers, senders }: Effect, names: Names): string {
  if (senders) return senders.map((it) => actionOf(it, names)).join('; ');
  const name = processName(names, process);
  if (kind === 'input') return 'new input';
  if (kind === 'silence') return `${isForwards ? 'silence' : 'restore'} ${name}`;
  const later = kind === 'compound' ? ' and later messages' : '';
  return `${isForwards ? 'lose' : 'restore'} ${name}→${rangeOf(receivers, names)}${later}`;
}

/** The few words above a sign. */
export function signWords(sign: PlanSign, step: PlanStep, names: Names): string {
  const { segments, cites } = sign;
  const [segment, second] = segments;
  if (segment === undefined) return 'same messages';
  if (second) return loopWords(sign, names);
  const action = actionOf(segment, names);
  if (cites === undefined) {
    const isAlone = step.signs.every(
      (it) => !it.first.isLink || it.segments[0]?.round === segment.round,
    );
    return isAlone || segment.kind === 'input' ? action : titleOf(segment, names);
  }
  const steps = stepRange(numbersOf(cites));
  if (segment.isForwards === cites.segment.isForwards) return `${action} (${steps})`;
  // If the row has just silenced the process by this step, there is no need to cite it again.
  const isEvident = step.signs.some(
    (it) => it !== sign && it.cites === cites && it.segments[0]!.process === segment.process,
  );
  if (isEvident) return action;
  return segment.process === cites.segment.process ? `undo ${steps}` : `${action} (undo ${steps})`;
}

/** Returns the numbers of a step and of the steps that it continues. */
function numbersOf({ number, continues }: PlanStep): readonly number[] {
  return [...(continues ? numbersOf(continues) : []), number];
}

/**
 * Returns the words above a folded loop. Turns that have other links than the first one only say
 * what they change.
 */
function loopWords({ segments, repeats, last }: PlanSign, names: Names): string {
  const round = Math.min(...segments.map((it) => it.round));
  const main = segments.filter((it) => it.round === round);
  const senders = [...new Set(main.map((it) => it.process))];
  const receivers = [...new Set(main.flatMap((it) => it.receivers))];
  if (round === 0) {
    const verb = repeats ? 'repeat for' : 'change';
    // Any order but the usual one is worth saying.
    const isUsual =
      senders.length === last.chain.model.n - 1 && senders.every((it, i) => it === i + 1);
    if (isUsual) return `${verb} the other inputs`;
    const start = repeats ? verb : `change the ${plural(senders.length, 'input')} of`;
    return `${start} ${rangeOf(senders, names)}`;
  }
  if (repeats) return `repeat for ${rangeOf(senders.length > 1 ? senders : receivers, names)}`;
  const isOneChange =
    senders.length === 1 &&
    main.every((it) => it.kind === 'messages' && it.isForwards === main[0]!.isForwards);
  return isOneChange
    ? actionOf({ ...main[0]!, receivers }, names)
    : `change the messages of ${rangeOf(senders, names)}`;
}

function rangeOf(processes: readonly number[], names: Names): string {
  const all = processes.map((it) => processName(names, it));
  const isRun = processes.every((it, i) => i === 0 || Math.abs(it - processes[i - 1]!) === 1);
  return isRun && all.length > 2 ? `${all[0]}…${all.at(-1)}` : all.join(', ');
}

/** Says where a row starts, if it leaves out the step that it continues. */
export function startOf({ continues }: PlanStep): string {
  return continues ? `Start where step ${continues.number} ends. ` : '';
}

/** Why a step works, and what its row does not show. */
export function explanationOf(step: PlanStep, names: Names): string {
  const irregular = step.signs.filter((it) => it.segments.length > 1 && !it.repeats);
  const remarks = irregular.map(
    (it) => `To ${signWords(it, step, names)}, the proof also uses steps that are not shown.`,
  );
  return [reasonOf(step, names), ...remarks].join(' ').trim();
}

/** Why the link that makes a step's earliest change has a witness. */
function reasonOf({ signs, segment: { level } }: PlanStep, names: Names): string | undefined {
  const { model } = level.chain;
  const segments = signs.flatMap((it) => it.segments);
  if (segments.every((it) => it.level.isLink && it.round > 0 && it.round === model.rounds)) {
    if (segments.some((it) => it.receivers.length > 1))
      return 'The receivers notice, but have no round left in which to tell anyone.';
    const verb = segments.every((it) => it.isForwards) ? 'Lose' : 'Change';
    return `${verb} one message at a time. ${LAST_ROUND_REASON}`;
  }
  const round = Math.min(...segments.map((it) => it.round));
  const link = segments.find((it) => it.round === round && it.level.isLink);
  const [noticing = link?.process, another] = link?.receivers ?? [];
  if (link === undefined || another !== undefined) return undefined;
  const comparison = compare(model, link.level.first, link.level.last);
  const witness = link.level.witness ?? comparison.witnesses[0]!;
  if (comparison.comparisons[witness]!.difference) return undefined;
  const change = round === 0 ? 'knows its new input' : `notices the change in round ${round}`;
  const told = comparison.comparisons.filter((it) => it.process !== noticing && it.difference);
  const start = `${processName(names, noticing!)} ${change}`;
  if (told.length === 0) return `${start}, but the news reaches nobody else.`;
  const others = processNames(
    told.map((it) => it.process),
    names,
  );
  const spared = processName(names, witness);
  return `${start}. The news reaches ${others}, but not the witness ${spared}.`;
}

/** Such as `lemma silence, using drop`: the lemma that a step is, and those that it spells out. */
export function lemmaOf(
  { segment: { level }, signs }: PlanStep,
  { whole }: Plan,
): string | undefined {
  const writtenLevel = whole
    .link(level.to)
    .path.find((it) => it.from === level.from && it.to === level.to);
  const main = writtenLevel && innermostCall(writtenLevel.derivation);
  const inside = signs.flatMap(({ first, last, cites }) =>
    whole
      .link(last.to)
      .path.filter((it) => level.from <= it.from && it.from <= first.from && it.to <= level.to)
      .filter((it) => it.links < level.links && !(cites && it.links === first.links))
      .flatMap((it) => callOf(it.derivation) ?? []),
  );
  const used = [...new Set(inside)].join(' and ');
  if (used === '') return main;
  return main ? `${main}, using ${used}` : `using lemma ${used}`;
}

function callOf(derivation: Derivation): string | undefined {
  if (derivation.kind === 'link') return undefined;
  return (derivation.kind === 'lemma' ? derivation : derivation.of).call?.name;
}

/**
 * Names the lemma that a derivation calls. A lemma that only calls another one is known by that
 * one's name.
 */
function innermostCall(derivation: Derivation): string | undefined {
  if (derivation.kind === 'link') return undefined;
  const [only, another] = children(derivation);
  const call = callOf(derivation);
  const label = call && `lemma ${call}${derivation.kind === 'lemma' ? '' : ', backwards'}`;
  return (only && !another && innermostCall(only)) || label;
}
