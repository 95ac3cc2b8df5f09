import type { Crash, Omission, Value } from '../../kernel/model/execution.js';
import { lostBy } from '../failures/omissions.js';
import { messageTitle, oppositeTitle } from './step-titles.js';

/**
 * One change that a link makes: to a process's input, to its crash (undefined means no crash), or
 * to the omissions of all processes. `receiver` is set if the change only removes or restores the
 * message from `process` to that receiver.
 */
export type Change =
  | { readonly kind: 'input'; readonly process: number; readonly from: Value; readonly to: Value }
  | {
      readonly kind: 'omissions';
      readonly from: readonly Omission[];
      readonly to: readonly Omission[];
    }
  | {
      readonly kind: 'crash';
      readonly process: number;
      readonly receiver: number | undefined;
      readonly from: Crash | undefined;
      readonly to: Crash | undefined;
    };

/**
 * One link of a chain, which applies all of `changes` (at least one) at once. `witness` has the
 * same view before and after.
 */
export interface Link {
  readonly kind: 'link';
  readonly changes: readonly Change[];
  readonly witness: number;
  /** A title for links that their changes do not describe well. */
  readonly title?: string | undefined;
}

/** A derivation run backwards. */
export interface Reversal {
  readonly kind: 'reversal';
  readonly of: Lemma;
}

/**
 * A named part of a chain, expanded on demand. It describes changes rather than executions, so one
 * lemma can be used in many places. `effect` is its net change and `length` its number of links.
 * Both must agree with its parts, of which there is at least one.
 */
export interface Lemma {
  readonly kind: 'lemma';
  readonly title: string;
  readonly length: bigint;
  readonly effect: readonly Change[];
  /** The net change before part `i`, if the lemma can compute it without visiting those parts. */
  readonly until?: ((i: number) => readonly Change[]) | undefined;
  readonly parts: () => Parts;
}

/**
 * The parts of a lemma. An array works, but a large lemma should build its parts on demand, because
 * seeking one link may pass through a thousand lemmas with a thousand parts each.
 */
export interface Parts {
  readonly length: number;
  readonly at: (i: number) => Derivation | undefined;
  /** The number of links in part `i`, if it is known without building that part. */
  readonly links?: (i: number) => bigint;
}

/**
 * A chain as a lazy tree. The chain is exponentially long, but its description is short
 * (docs/explanation/lower-bound.md). Every node knows its length and effect, so any position can be
 * reached directly.
 */
export type Derivation = Link | Reversal | Lemma;

export function crashChange(process: number, from?: Crash, to?: Crash, receiver?: number): Change {
  return { kind: 'crash', process, receiver, from, to };
}

export function length(derivation: Derivation): bigint {
  if (derivation.kind === 'link') return 1n;
  return derivation.kind === 'lemma' ? derivation.length : derivation.of.length;
}

/** The number of links in all of these parts together. */
export function totalLength(parts: readonly Derivation[]): bigint {
  return parts.reduce((sum, part) => sum + length(part), 0n);
}

/** The lemma that consists of these parts, of which there must be at least one. */
export function lemmaOf(name: string, parts: readonly Derivation[]): Lemma {
  return {
    kind: 'lemma',
    title: name,
    length: totalLength(parts),
    effect: netChanges(parts.flatMap(effect)),
    parts: () => parts,
  };
}

/** Merges the changes to the same input or crash, and drops those that cancel each other. */
export function netChanges(changes: readonly Change[]): readonly Change[] {
  const net = new Map<string, Change>();
  for (const change of changes) {
    const key = change.kind === 'omissions' ? '' : change.kind + change.process;
    const earlier = net.get(key);
    net.set(
      key,
      earlier ? ({ ...change, from: earlier.from, receiver: undefined } as Change) : change,
    );
  }
  return [...net.values()].filter(({ from, to }) => from !== to);
}

/** Returns the derivation run backwards. */
export function reverse(derivation: Derivation): Derivation {
  if (derivation.kind === 'link') return reverseLink(derivation);
  return derivation.kind === 'lemma' ? { kind: 'reversal', of: derivation } : derivation.of;
}

function reverseLink({ changes, witness, title }: Link): Link {
  const link: Link = { kind: 'link', changes: inverted(changes), witness };
  return title === undefined ? link : { ...link, title: oppositeTitle(title) };
}

/** Returns a derivation's net changes, in order. */
export function effect(derivation: Derivation): readonly Change[] {
  if (derivation.kind === 'link') return derivation.changes;
  return derivation.kind === 'lemma' ? derivation.effect : inverted(derivation.of.effect);
}

/** Returns a derivation's title: the name of its lemma, or what its single link changes. */
export function title(derivation: Derivation): string {
  if (derivation.kind === 'lemma') return derivation.title;
  if (derivation.kind === 'reversal') return oppositeTitle(derivation.of.title);
  const { changes } = derivation;
  if (derivation.title !== undefined) return derivation.title;
  return changes.length === 1 ? changeTitle(changes[0]!) : changes.map(changeTitle).join(', ');
}

export function changeTitle(change: Change): string {
  if (change.kind === 'omissions') return omissionsTitle(change.from, change.to);
  const { process } = change;
  if (change.kind === 'input') return `p${process} proposes ${change.to}`;
  const { receiver, from, to } = change;
  if (receiver !== undefined) return receiverTitle(process, receiver, from, to);
  if (to === undefined) return `p${process} is correct`;
  if (from?.round !== to.round) return `p${process} crashes in round ${to.round}`;
  const [lost, regained] = [except(from.reaches, to.reaches), except(to.reaches, from.reaches)];
  return [
    ...receivers('lose', process, lost, to.round),
    ...receivers('restore', process, regained, to.round),
  ].join(', ');
}

/** A message is lost in the round of the new crash, and restored in that of the old one. */
function receiverTitle(
  process: number,
  receiver: number,
  from: Crash | undefined,
  to: Crash | undefined,
): string {
  return removesMessages(from, to)
    ? messageTitle('lose', process, receiver, to!.round)
    : messageTitle('restore', process, receiver, from!.round);
}

/**
 * Lists the messages that are lost or restored when the omissions `from` are replaced with `to`.
 */
function omissionsTitle(from: readonly Omission[], to: readonly Omission[]): string {
  const [before, after] = [lossesOf(from), lossesOf(to)];
  const lost = [...after].filter((loss) => !before.has(loss)).map((loss) => `lose ${loss}`);
  const regained = [...before].filter((loss) => !after.has(loss)).map((loss) => `restore ${loss}`);
  const titles = [...lost, ...regained];
  // If the same messages are lost, only the processes that are blamed for them have changed.
  return titles.length === 0 ? 'others omit' : titles.join(', ');
}

function lossesOf(omissions: readonly Omission[]): ReadonlySet<string> {
  return new Set(
    omissions.flatMap((it) => lostBy(it).map(([p, q]) => `p${p}→p${q} in round ${it.round}`)),
  );
}

function except(some: readonly number[], others: readonly number[]): readonly number[] {
  return some.filter((p) => !others.includes(p));
}

function receivers(
  word: string,
  process: number,
  list: readonly number[],
  round: number,
): readonly string[] {
  const names = list.map((q) => `p${q}`).join(',');
  return list.length === 0 ? [] : [`${word} p${process}→${names} in round ${round}`];
}

/** Whether replacing one crash with the other removes messages. */
function removesMessages(from: Crash | undefined, to: Crash | undefined): boolean {
  if (from === undefined || to === undefined) return from === undefined;
  return (
    to.round < from.round || (to.round === from.round && to.reaches.length < from.reaches.length)
  );
}

/** Returns a derivation's parts in order. A link has none. */
export function children(derivation: Derivation): readonly Derivation[] {
  const parts = partsOf(derivation);
  return Array.from({ length: parts.length }, (_, i) => parts.at(i)!);
}

/** Like `children`, but builds the parts on demand. */
export function partsOf(derivation: Derivation): Parts {
  if (derivation.kind === 'link') return [];
  return derivation.kind === 'lemma' ? derivation.parts() : backwards(derivation.of.parts());
}

/** Concatenates two lists of parts. */
export function inSequence(first: Parts, second: Parts): Parts {
  const locate = (i: number): readonly [Parts, number] =>
    i < first.length ? [first, i] : [second, i - first.length];
  return {
    length: first.length + second.length,
    at: (i) => {
      const [parts, place] = locate(i);
      return parts.at(place);
    },
    links: (i) => linksOf(...locate(i)),
  };
}

function backwards(parts: Parts): Parts {
  const last = parts.length - 1;
  return {
    length: parts.length,
    at: (i) => reverse(parts.at(last - i)!),
    links: (i) => linksOf(parts, last - i),
  };
}

/** The number of links in part `i`. */
export function linksOf(parts: Parts, i: number): bigint {
  return parts.links?.(i) ?? length(parts.at(i)!);
}

function inverted(changes: readonly Change[]): readonly Change[] {
  return changes.map(inverse).reverse();
}

function inverse(change: Change): Change {
  // Half of all links take this path, and object spread is slow.
  if (change.kind === 'crash')
    return crashChange(change.process, change.to, change.from, change.receiver);
  return { ...change, from: change.to, to: change.from } as Change;
}
