import type { ProofLevel } from '../lower-bound/levels/level.js';
import { contradictionAt, levelAction, levelPlan } from '../lower-bound/levels/level-words.js';
import { type Comparison, compare } from '../lower-bound/link/comparison.js';
import { linkReason } from '../lower-bound/link/link-reason.js';
import { changeSentences } from '../lower-bound/link/reason-sentences.js';
import { supposition } from '../report/pictures/chain-decisions.js';
import { capitalize } from '../text/capitalize.js';
import { count, plural } from '../text/count.js';
import { processNames } from '../text/list.js';
import { type Names, processName } from '../text/names.js';
import { type ChainSubject, type GivenChain, MAX_OWN_STOPS } from './subject/subject.js';
import { claimText } from './views/level-reasons.js';
import { withAnotherRound } from './views/spread.js';

/* The stops through which Next and Back lead. They are derived from the proof, for any n and f. */

type Paragraph = readonly [heading: string, words: string];

/** A level to look at. Without a title, claim or reason, it has those that the level has anyway. */
export interface TourStop {
  readonly kind: 'goal' | 'link' | 'down' | 'up' | 'part' | 'contradiction' | 'verdict' | 'limit';
  readonly level: ProofLevel;
  readonly title?: string;
  readonly claim?: Paragraph;
  readonly reason?: Paragraph;
  /** What makes the next stop necessary. */
  readonly next?: string | undefined;
}

/** The maximum number of links that are searched for a stop. */
const MAX_SEARCHED = 100;

export function tourOf(
  subject: ChainSubject,
  whole: ProofLevel,
  names: Names,
): readonly TourStop[] {
  const forced = contradictionAt(whole, names);
  const goal: TourStop = { kind: 'goal', level: whole, ...(forced && goalWords(whole, forced)) };
  if (subject.kind === 'given') return [goal, ...ownStops(subject, whole, names)];
  const stops = [goal, ...linkStop(whole, names), ...recursionStops(whole, names)];
  const { algorithm, theorem } = subject;
  if (algorithm?.tipping) {
    const level = whole.link(BigInt(algorithm.tipping.link));
    return [...stops, { kind: 'verdict', level, title: `Where ${algorithm.name} fails` }];
  }
  if (!forced || algorithm) return stops;
  const limit = limitStop(whole, names);
  const general =
    ' The same works for f crashes and f rounds if n ≥ f+2, which leaves one process to miss a ' +
    'message and another as the witness. So consensus needs at least f+1 rounds.';
  return [
    ...stops,
    contradictionStop(whole, forced, theorem + (limit[0] ? general : '')),
    ...limit,
  ];
}

/** The stop from which Next continues if the reader has left the tour for this level. */
export function nearestStop(tour: readonly TourStop[], level: ProofLevel): number {
  if (level.parent === undefined) return 0;
  const kinds = ['down', 'part', ...(level.isLink ? ['up'] : [])];
  const distances = tour.map(({ kind, level: own }, index) => ({
    index,
    depth: kinds.includes(kind) ? Math.abs(own.path.length - level.path.length) : Infinity,
    links: Math.abs(Number(own.from - level.from)),
  }));
  return distances.sort((a, b) => a.depth - b.depth || a.links - b.links)[0]!.index;
}

type Forced = readonly [first: string, last: string];

function goalWords(whole: ProofLevel, [first, last]: Forced): Partial<TourStop> {
  const ends = whole.chain.model.problem
    ? `It must decide ${first} in the first execution, and ${last} in the second.`
    : `It must decide ${first} if all inputs are ${first}, and ${last} if all are ${last}.`;
  const plan =
    'We turn the first execution into the second in small steps, called links. No link ' +
    `changes the decision, so the second execution would decide ${first} too. The map shows how ` +
    'the steps are nested.';
  const claim = ['Goal', `${supposition(whole.chain.model)} ${ends}`] as const;
  return { title: 'The goal', claim, reason: ['Plan', plan] };
}

/** A link in which a message of the last round is lost, and nothing else fails. */
function linkStop(whole: ProofLevel, names: Names): readonly TourStop[] {
  const { rounds } = whole.chain.model;
  const level = firstLinks(whole).find(
    ({ action, faulty }) =>
      action.kind === 'drop' && action.round === rounds && faulty.length === 1,
  );
  const witness = level?.witness;
  if (witness === undefined || !('to' in level!.action)) return [];
  const { crashes } = level!.last;
  const [p, q] = [level!.action.process, level!.action.to].map((it) => processName(names, it));
  const fails = crashes.length > 0 ? 'crashes partway through' : 'fails in';
  const words =
    `${p} ${fails} the last round, and only its message to ${q} is lost. ` +
    `${processName(names, witness)} has the same view (input and received messages) in both ` +
    'executions, so it is the witness.';
  const next =
    'A chain (≈) of links (~) keeps the decision too. ' +
    'We change the inputs one by one, each with such a chain.';
  return [{ kind: 'link', level: level!, title: 'One small step', claim: ['Link', words], next }];
}

const ENDS =
  ' This is a typical step: in α^i, the first i inputs are 1. These executions look different to ' +
  'everyone (≠), so it takes a chain of links.';

/** Each level on the way down, and on the way up the links that the lower levels make possible. */
function recursionStops(whole: ProofLevel, names: Names): readonly TourStop[] {
  const path = whole.deepest.path.slice(1, -1);
  const down = path.map((level, i): TourStop => {
    const next = levelPlan(level, names) && obstacle(level, path[i + 1], names);
    const stop = { kind: 'down', level, next, title: levelAction(level, names) } as const;
    return i === 0 && next ? { ...stop, claim: ['Claim', claimText(level, names) + ENDS] } : stop;
  });
  const hiding = path.filter((it) => levelPlan(it, names) && it.action.kind !== 'silence');
  const ends = [
    hiding.findLast((it) => 'to' in it.action),
    hiding.find((it) => !('to' in it.action)),
  ];
  const up = ends.flatMap((level): readonly TourStop[] => {
    if (level === undefined) return [];
    const link = level.part(1);
    const change = changeSentences(
      linkReason(compare(link.chain.model, link.first, link.last)),
      names,
    );
    const [silent, witness] = [link.spent[0]!, link.witness!].map((it) => processName(names, it));
    const words = [`The lemma made ${silent} silent.`, ...change, `${witness} has the same view.`];
    const claim = [`We return to “${levelAction(level, names)}”`, words.join(' ')] as const;
    return [{ kind: 'up', level: link, claim, next: afterwards(level, silent!, names) }];
  });
  return [...down, ...up];
}

/** Why the part that the tour opens next is no single link, or else that all parts are. */
function obstacle(level: ProofLevel, inner: ProofLevel | undefined, names: Names): string {
  const action = inner?.action;
  if (action && 'to' in action)
    return (
      `But ${processName(names, action.to)} would notice a lost round-${action.round} message ` +
      'and tell the others, so each loss takes a chain.'
    );
  if (action && 'process' in action)
    return (
      `But every running process would notice if ${processName(names, action.process)} fell ` +
      'silent in one step, so that takes a chain too.'
    );
  const used = count(level.faulty.length, 'crash', 'crashes');
  const witnesses = new Set(level.ownLinks.map((it) => processName(names, it.witness!)));
  const who = [...witnesses].join(', and then ');
  return (
    `Link by link, the witness is ${who}. The diagrams show only the two ends. ` +
    `The recursion stops here, with ${used} in use.`
  );
}

/** What follows the link in the middle of a level that silences a process and restores it. */
function afterwards(level: ProofLevel, silent: string, names: Names): string {
  const changed = 'to' in level.action ? 'the message already lost' : 'the new input';
  const restored =
    `The lemma also silences ${silent} with ${changed}. Links are symmetric, so ` +
    `following that chain backwards restores ${silent} and keeps the change.`;
  if (!('to' in level.action)) return `${restored} The same works for every other input.`;
  const sender = processName(names, level.action.process);
  return `${restored} That frees its crash for the next message, until ${sender} is silent.`;
}

function contradictionStop(level: ProofLevel, [first, last]: Forced, theorem: string): TourStop {
  const words =
    `Every link keeps the decision, so the last execution decides ${first}, as the first one ` +
    `does. But validity requires ${last}.`;
  const [claim, reason] = [['Conclusion', words] as const, ['Theorem', theorem] as const];
  return { kind: 'contradiction', level, title: 'The contradiction', claim, reason };
}

/** Compares the ends of a level after one more round, in which nothing fails. */
export function compareLonger({ chain, first, last }: ProofLevel): Comparison {
  return compare(withAnotherRound(chain.model), first, last);
}

/** The process that alone notices a link's change, if its report leaves no witness. */
export function informerOf(link: ProofLevel): number | undefined {
  const comparison = compareLonger(link);
  const [only, another] = linkReason(comparison).informed;
  return comparison.witnesses.length > 0 || another ? undefined : only?.process;
}

/** A link that breaks in one more round, and in both of whose executions all crashes are in use. */
function limitStop(whole: ProofLevel, names: Names): readonly TourStop[] {
  const { f, rounds, problem, failures = 'crash' } = whole.chain.model;
  if (f === 0 || rounds !== f || failures !== 'crash' || problem || whole.isLink) return [];
  const level = [...whole.deepest.parent!.ownLinks.slice(0, 3), ...firstLinks(whole)].find(
    (it) =>
      [it.first.crashes, it.last.crashes, it.faulty].every(({ length }) => length === f) &&
      ![undefined, ...it.faulty].includes(informerOf(it)),
  );
  if (level === undefined) return [];
  const q = processName(names, informerOf(level)!);
  const change = changeSentences(linkReason(compareLonger(level)), names).join(' ');
  const leak = `Only ${q} notices, but now it tells the others in round ${f + 1}.`;
  const crashed = f > 4 ? `${f} processes` : processNames(level.faulty.toSorted(), names);
  const why =
    `Round ${f} is no longer the last, so we would have to silence ${q}. But ${crashed} ` +
    `${plural(f, 'has', 'have')} crashed in both executions, and no further crash is allowed. ` +
    `Each round costs the proof one crash. Indeed, ${f + 1} rounds are enough for consensus.`;
  const title = `Why the proof stops at ${count(f, 'round')}`;
  const words = `${change} ${leak} No witness is left.`;
  const claim = [`With ${f + 1} rounds, this link breaks`, words] as const;
  return [{ kind: 'limit', level, title, claim, reason: ['Why', why] }];
}

function firstLinks(level: ProofLevel): readonly ProofLevel[] {
  const length = level.links < MAX_SEARCHED ? Number(level.links) : MAX_SEARCHED;
  return Array.from({ length }, (_, i) => level.link(level.from + BigInt(i + 1)));
}

/** A file's statements or else its outermost parts, and then its verdict. */
function ownStops(subject: GivenChain, whole: ProofLevel, names: Names): readonly TourStop[] {
  const { verdict, statements = [] } = subject;
  const stated = statements.map(
    ({ link, title, claim }): TourStop => ({
      kind: 'part',
      level: whole.link(BigInt(link)),
      title,
      claim: ['Statement', claim],
    }),
  );
  const parts = Array.from(
    { length: Math.min(whole.size, MAX_OWN_STOPS + 1) },
    (_, i): TourStop => ({ kind: 'part', level: whole.part(i) }),
  );
  const stops = stated.length > 0 ? stated : parts;
  if (stops.length > MAX_OWN_STOPS)
    stops.push({ ...stops.splice(-2)[0]!, next: 'The tour skips the rest, which the map shows.' });
  const title = 'The verdict';
  if (verdict.kind === 'rejected')
    return [...stops, { kind: 'verdict', level: whole.link(whole.to), title }];
  const forced = verdict.isProof ? contradictionAt(whole, names) : undefined;
  const words = capitalize(verdict.words.join(' '));
  const heading = verdict.kind === 'sketch' ? 'Sketch' : verdict.isProof ? 'Proof' : 'Unfinished';
  const last: TourStop = forced
    ? contradictionStop(whole, forced, verdict.words.slice(1).join(' '))
    : { kind: 'verdict', level: whole, reason: [heading, words] };
  return [...stops, { ...last, title }];
}
