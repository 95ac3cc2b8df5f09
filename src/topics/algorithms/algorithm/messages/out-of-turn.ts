/*
 * A Byzantine process may speak in a round in which only a leader should. If messages name their
 * sender, it must use its own name, and no correct process's message in that round has that name.
 */

import type { MessageTerm } from './term.js';

/** The messages that correct processes send, indexed by round from 0, and then by sender. */
type SentMessages = readonly (readonly (readonly MessageTerm[])[])[];

/** For each round, the messages that other processes would send if it were their turn. */
export function outOfTurn(sent: SentMessages): readonly (readonly MessageTerm[])[] {
  const paths = senderPaths(sent);
  return sent.map((bySender) => [
    ...(paths.size === 0 ? [] : bySender.flat()).flatMap((message) =>
      bySender.map((_, p) => renamed(message, '', paths, p)),
    ),
    ...sent.filter((other) => hasSameMessages(bySender, other)).flat(2),
  ]);
}

/** Whether everyone who speaks in one round has exactly the same messages in the other. */
function hasSameMessages(round: SentMessages[number], other: SentMessages[number]): boolean {
  const keysOf = (terms: readonly MessageTerm[]) => String(terms.map(({ key }) => key).sort());
  const senders = [...round.keys()].filter((p) => round[p]!.length > 0);
  const isLimited = senders.length > 0 && senders.length < round.length;
  return isLimited && senders.every((p) => keysOf(round[p]!) === keysOf(other[p]!));
}

/**
 * The paths inside messages whose value is always the sender's number. A path needs two senders in
 * one round, because with a rotating leader it could otherwise be a phase number.
 */
function senderPaths(sent: SentMessages): ReadonlySet<string> {
  const [shared, others] = [new Set<string>(), new Set<string>()];
  for (const bySender of sent) {
    const firstSender = new Map<string, number>();
    const leaves = bySender.flatMap((messages, p) =>
      messages.flatMap((it) => leavesOf(it, '')).map((leaf) => ({ ...leaf, p })),
    );
    for (const { path, number, p } of leaves) {
      if (number !== p) others.add(path);
      if (!firstSender.has(path)) firstSender.set(path, p);
      if (firstSender.get(path) !== p) shared.add(path);
    }
  }
  return new Set([...shared].filter((path) => !others.has(path)));
}

function leavesOf(
  term: MessageTerm,
  path: string,
): readonly { readonly path: string; readonly number: number | undefined }[] {
  if (term.top.kind === 'leaf') return [{ path, number: term.number }];
  return term.parts.flatMap((part, i) => leavesOf(part, pathTo(term, i, path)));
}

function renamed(
  term: MessageTerm,
  path: string,
  paths: ReadonlySet<string>,
  p: number,
): MessageTerm {
  if (term.top.kind === 'leaf') return paths.has(path) ? term.literal(p)! : term;
  const parts = term.parts.map((part, i) => renamed(part, pathTo(term, i, path), paths, p));
  return parts.every((part, i) => part === term.parts[i]) ? term : term.withParts(parts);
}

function pathTo({ top, keys }: MessageTerm, index: number, path: string): string {
  return `${path}/${top.kind === 'set' ? '' : (keys[index] ?? index)}`;
}
