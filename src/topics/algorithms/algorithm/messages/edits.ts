/*
 * Most bugs need only one unusual message, and that message is close to a correct one. An edit
 * changes a correct message in one place, at any depth, for a Byzantine process to send. The
 * unchanged messages are called whole. Messages are handled as trees (`term.ts`).
 */

import type { Model } from '../../../../kernel/model/model.js';
import type { Random } from '../../../../support/random.js';
import { damageTo } from './damage.js';
import { MessagePosition } from './position.js';
import { distinctTerms, type MessageTerm } from './term.js';

/**
 * - `replaced`: a part becomes another value that was seen at its position. A signature may also
 *   get another signer, or become any signature that a process makes in any round.
 * - `added`: a set, a dictionary or a batch gets an item that was seen in it. A batch is a list
 *   that holds signatures, or whose length varies within a round.
 * - `longer`: any other list gets an item. It may be a vector, whose length is taken for granted.
 *   A string such as "1:0;2:1" counts as a list.
 * - `damaged`: a part becomes something that no correct process sends there in that round.
 */
export type EditKind = (typeof EDIT_KINDS)[number];

export const EDIT_KINDS = ['replaced', 'added', 'longer', 'damaged'] as const;

/** A message, or a part of one, after an edit. */
export interface MessageEdit {
  readonly kind: EditKind;
  readonly term: MessageTerm;
}

/** The rules that the edits follow. */
export interface EditRules {
  readonly model: Model;
  readonly isSigned: boolean;
  /** Whether there are `damaged` edits. */
  readonly damages: boolean;
}

/** The edits of the messages that correct processes send. Rounds count from 1. */
export class MessageEdits {
  readonly #positions: MessagePosition[] = [];
  readonly #signatures: readonly MessageTerm[];

  /** @param sent the whole messages of each round, starting with round 1 */
  constructor(
    readonly sent: readonly (readonly MessageTerm[])[],
    readonly rules: EditRules,
  ) {
    const all = rules.isSigned ? sent.flat() : [];
    this.#signatures = distinctTerms(all.flatMap((it) => it.signatures));
  }

  /** The messages that can be edited. Old signatures stay valid, so earlier rounds count too. */
  wholeIn(round: number): readonly MessageTerm[] {
    return this.#root(round).values;
  }

  /** Every edit of a message, with repeats. */
  *of(message: MessageTerm, round: number): Generator<MessageEdit> {
    yield* this.#editsWithin(message, this.#root(round), 0);
  }

  /** One random edit that is certainly well-formed, or the message itself if the draw gave none. */
  randomEdit(message: MessageTerm, round: number, random: Random): MessageTerm {
    const edited = (term: MessageTerm, position: MessagePosition): MessageTerm => {
      const { parts } = term;
      // With probability 2/3, the edit is made inside one of the parts.
      if (parts.length > 0 && random.below(3) > 0) {
        const i = random.below(parts.length);
        return term.withParts(parts.with(i, edited(parts[i]!, position.inside(term, i))));
      }
      const added = (term.top.kind === 'leaf' ? [] : this.#additions(term, position)).filter(
        ({ kind }) => kind === 'added',
      );
      const isAdded = added.length > 0 && random.below(2) === 0;
      return random.pick(isAdded ? added : this.#replacements(term, position))?.term ?? term;
    };
    return edited(message, this.#root(round));
  }

  /**
   * The position of an entire message. A position is a place in the tree, such as "the field
   * `value` of the first item", and its `values` are what correct processes send there.
   */
  #root(round: number): MessagePosition {
    const { sent, rules } = this;
    const counted = () => sent.slice(rules.isSigned ? 0 : round - 1, round).flat();
    this.#positions[round] ??= new MessagePosition(distinctTerms(counted()), sent);
    return this.#positions[round];
  }

  *#editsWithin(
    term: MessageTerm,
    position: MessagePosition,
    depth: number,
  ): Generator<MessageEdit> {
    const { model, damages } = this.rules;
    // Replacing the whole message with another one is no edit.
    if (depth > 0 || term.signer) yield* this.#replacements(term, position);
    yield* this.#additions(term, position);
    if (damages) for (const it of damageTo(term, model, depth)) yield { kind: 'damaged', term: it };
    for (const [i, part] of term.parts.entries())
      for (const edit of this.#editsWithin(part, position.inside(term, i), depth + 1))
        if (edit.kind !== 'damaged' || !this.#isSigner(term, i))
          yield { kind: edit.kind, term: term.withParts(term.parts.with(i, edit.term)) };
  }

  /** A signer is not damaged, because an algorithm could still read it as a process. */
  #isSigner({ signerIndex }: MessageTerm, index: number): boolean {
    return this.rules.isSigned && index === signerIndex;
  }

  #replacements(term: MessageTerm, { values }: MessagePosition): readonly MessageEdit[] {
    const { parts, signerIndex } = term;
    const signedBy = (_: unknown, p: number) =>
      term.withParts(parts.with(signerIndex, term.literal(p)!));
    const isSignature = this.rules.isSigned && signerIndex >= 0;
    const signatures = isSignature
      ? [...this.#signatures, ...Array.from({ length: this.rules.model.n }, signedBy)]
      : [];
    return [...values, ...signatures]
      .filter(({ key }) => key !== term.key)
      .map((it) => ({ kind: 'replaced', term: it }));
  }

  /** The `added` and `longer` edits of this term itself, without those of its parts. */
  #additions(term: MessageTerm, position: MessagePosition): readonly MessageEdit[] {
    const { top, parts } = term;
    if (top.kind === 'leaf') return longerStrings(term, position, this.rules.model.n);
    if (top.kind === 'record')
      return withOtherEntries(term, position).map((it) => ({ kind: 'added', term: it }));
    const items = position.items();
    // Python's dictionaries with composite keys are lists of entries.
    if (top.kind === 'set' || top.type === 'dict')
      return items
        .filter(({ key }) => !parts.some((it) => it.key === key))
        .map((it) => ({ kind: 'added', term: term.withParts([...parts, it]) }));
    // A list with items of different types is taken for a tuple, which cannot grow.
    if (!position.hasOneItemType()) return [];
    const { isSigned, model } = this.rules;
    const isBatch =
      position.hasVaryingLength() || (isSigned && items.some((it) => it.signatures.length > 0));
    // n copies are enough to reach any quorum in an algorithm that counts duplicates.
    return items.flatMap((item) =>
      [1, model.n].map((copies) => ({
        kind: isBatch ? 'added' : 'longer',
        term: term.withParts([...parts, ...new Array(copies).fill(item)]),
      })),
    );
  }
}

/** A string is taken for a list if a comma or the like splits it into items that have a digit. */
function longerStrings(
  term: MessageTerm,
  { values }: MessagePosition,
  n: number,
): readonly MessageEdit[] {
  const textOf = ({ top }: MessageTerm) => (top.kind === 'leaf' && top.string) || '';
  const text = textOf(term);
  return [...new Set(text.match(/[\s,;|]/g))]
    .filter((separator) => text.split(separator).every((item) => /\d/.test(item)))
    .flatMap((separator) => {
      const items = new Set(
        values
          .map(textOf)
          .filter(Boolean)
          .flatMap((it) => it.split(separator)),
      );
      return [...items].flatMap((item) =>
        [1, n].map((copies) => text + (separator + item).repeat(copies)),
      );
    })
    .map((longer) => ({ kind: 'longer', term: term.literal(longer)! }));
}

/** A record with one more entry, from any record of its class at the same position. */
function withOtherEntries(
  record: MessageTerm,
  { values }: MessagePosition,
): readonly MessageTerm[] {
  const typeOf = ({ top }: MessageTerm) => top.kind === 'record' && top.type;
  const [keys, seen] = [new Set(record.keys), new Set<string>()];
  const isNew = (entry: string) => seen.size < seen.add(entry).size;
  return values
    .filter((other) => typeOf(other) === typeOf(record))
    .flatMap((other) =>
      other.keys.flatMap((key, i) =>
        !keys.has(key) && isNew(`${key} ${other.parts[i]!.key}`)
          ? record.withEntryOf(other, i)
          : [],
      ),
    );
}

/** Every way to damage a message in one place. An opaque message has none. */
export function damagedForms(
  message: MessageTerm,
  rules: Omit<EditRules, 'damages'>,
): readonly MessageTerm[] {
  const edits = new MessageEdits([], { ...rules, damages: true }).of(message, 1);
  return [...edits].filter(({ kind }) => kind === 'damaged').map(({ term }) => term);
}
