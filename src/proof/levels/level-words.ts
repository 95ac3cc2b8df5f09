import { forcedValue } from '../../kernel/chain/problem.js';
import type { Execution, Model } from '../../kernel/index.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { isSame } from '../../model/notation/same-execution.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import { titleIn } from '../../similarity/chain/derivation.js';
import { actionTitle } from '../../similarity/chain/step-titles.js';
import { count } from '../../support/text/count.js';
import { type Names, processName, valueName } from '../../support/text/names.js';
import type { ProofLevel } from './level.js';
import type { LevelAction } from './level-action.js';
import { noCrashLeft } from './move-words.js';

/*
 * What figures, the lesson and the explorer say about a level. Each sentence is derived from the
 * level's executions and parts, so the textbook's reasons are only given where they apply.
 */

/** `α^1 ≈ α^2` if no process fails at either end, and otherwise what the level changes. */
export function levelTitle(level: ProofLevel, names: Names): string {
  const ends =
    level.faulty.length === 0
      ? [level.first, level.last].map((it) => level.nameOf(it) ?? textbookNameOf(it))
      : [];
  return ends[0] && ends[1] ? ends.join(level.isLink ? ' ~ ' : ' ≈ ') : levelAction(level, names);
}

/** What a level changes, such as `silence p1 from round 2`. */
export function levelAction(level: ProofLevel, names: Names): string {
  const { action } = level;
  const own = titleIn(level.derivation, names);
  switch (action.kind) {
    case 'inputs':
      return 'change the inputs';
    case 'input':
      return `change ${processName(names, action.process)}’s input`;
    case 'silence':
    case 'restore':
      // The title of a filled gap has the textbook's names, which an author with others lacks.
      return (!level.isLink && !hasOwnNames(level) && own) || actionTitle(action, names);
    case 'drop':
    case 'resend':
      return actionTitle(action, names);
    case 'other':
      return own || numberedAction(level);
  }
}

function numberedAction({ isLink, first, last, from, to, chain }: ProofLevel): string {
  if (!isLink) return `links ${from + 1n} to ${to}`;
  return isSame(first, last, chain.model.rounds) ? 'change nothing' : `link ${to}`;
}

function hasOwnNames(level: ProofLevel): boolean {
  return [level.first, level.last].some(
    (it) => ![undefined, textbookNameOf(it)].includes(level.nameOf(it)),
  );
}

/**
 * How a ≈ is proved from its parts. Undefined if it does not follow the textbook.
 * @param basisOf names the earlier result by which a part holds, such as `step 1`
 */
export function levelPlan(
  level: ProofLevel,
  names: Names,
  basisOf?: (part: ProofLevel) => string,
): string | undefined {
  const cite = (part: number): string => (basisOf ? ` (${basisOf(level.part(part))})` : '');
  const { action } = level;
  if (!followsTextbook(level)) return undefined;
  if (!('process' in action)) return 'Change the inputs one at a time.';
  const p = processName(names, action.process);
  switch (action.kind) {
    case 'input':
      return (
        `${p} would tell everyone its new input in round 1. So silence ${p} with a ` +
        `crash${cite(0)}, change its input, and restore it.`
      );
    case 'silence':
    case 'restore':
      return silencePlan(action, level.chain.model, p, cite);
    case 'drop':
    case 'resend': {
      const q = processName(names, action.to);
      const verb = action.kind === 'drop' ? 'lose' : 'deliver';
      return (
        `${q} would tell the others in round ${action.round + 1}. So silence ${q} with one more ` +
        `crash${cite(0)}, ${verb} the message, and restore ${q}, which frees that crash for ` +
        'the next message.'
      );
    }
  }
}

function silencePlan(
  { kind, round }: Extract<LevelAction, { kind: 'silence' | 'restore' }>,
  { rounds }: Model,
  p: string,
  cite: (part: number) => string,
): string {
  if (kind === 'restore')
    return (
      `Restoring ${p} is silencing it in reverse, because a link works in both directions. ` +
      'Afterwards, its crash can be used again.'
    );
  return round === rounds
    ? `Round ${round} is the last, so a receiver cannot tell anyone. Each message to a ` +
        `running process takes one link.`
    : `First silence ${p} from round ${round + 1}${cite(0)}. Then lose its round-${round} ` +
        `messages one by one. That is still one crash, now in round ${round}.`;
}

/** Whether a ≈ has the parts that the textbook gives to its action. */
function followsTextbook(level: ProofLevel): boolean {
  const { action, size, chain } = level;
  if (level.isLink || size > chain.model.n + 1) return false;
  const parts = Array.from({ length: size }, (_, i) => level.part(i).action);
  if (!('process' in action))
    return action.kind === 'inputs' && parts.every((it) => it.kind === 'input');
  const is = (
    part: LevelAction | undefined,
    kind: string,
    process: number,
    round: number,
  ): boolean =>
    part?.kind === kind && 'round' in part && part.process === process && part.round === round;
  const hides = (process: number, round: number): boolean =>
    size === 3 &&
    is(parts[0], 'silence', process, round) &&
    is(parts[2], 'restore', process, round);
  if (action.kind === 'input') return hides(action.process, 1);
  if ('to' in action) return hides(action.to, action.round + 1);
  const { kind, process, round } = action;
  const isLast = round === chain.model.rounds;
  return (
    (!isLast || level.links === BigInt(size)) &&
    (kind === 'silence' ? parts : parts.toReversed()).every((it, i) =>
      i === 0 && !isLast
        ? is(it, kind, process, round + 1)
        : is(it, kind === 'silence' ? 'drop' : 'resend', process, round),
    )
  );
}

/** Why the proof stops at f rounds, if the path to this link takes one crash for each round. */
export function crashPerRound(link: ProofLevel, names: Names): string | undefined {
  const { n, f, rounds } = link.chain.model;
  const silencings = link.path.flatMap(({ action, spent }) =>
    spent.length === 1 && 'round' in action && !('to' in action) ? [action] : [],
  );
  const isOnePerRound = silencings.every(({ round }, i) => round === i + 1);
  if (rounds === 0 || silencings.length !== rounds || !isOnePerRound) return undefined;
  const all = silencings.map((it) => `${processName(names, it.process)} from round ${it.round}`);
  const examples = rounds > 4 ? `${all[0]}, then ${all[1]}, and so on` : all.join(', then ');
  return (
    'Each round takes one crash, because whoever knows of a change must be silenced before it ' +
    `can tell the others (here ${examples}). ${noCrashLeft({ n, f })}`
  );
}

/** The decisions that validity forces at the two ends, if they contradict each other. */
export function contradictionAt(
  { chain: { model }, first, last }: Pick<ProofLevel, 'chain' | 'first' | 'last'>,
  names: Names,
): readonly [first: string, last: string] | undefined {
  const [a, b] = [forcedValue(model, first), forcedValue(model, last)];
  if (a === undefined || b === undefined || a === b) return undefined;
  return [valueName(names, a), valueName(names, b)];
}

/** `2 crashes`, or the like for omissions and lost messages. */
export function failureCount(execution: Execution): string {
  const { crashes, omissions = [] } = execution;
  if (omissions.length === 0)
    return crashes.length === 0 ? 'no failures' : count(crashes.length, 'crash', 'crashes');
  const faulty = faultyIn(execution).size;
  return faulty > 0 ? `${faulty} faulty` : `${omissions.flatMap((it) => it.peers).length} lost`;
}
