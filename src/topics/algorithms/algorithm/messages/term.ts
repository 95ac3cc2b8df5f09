import type { Algorithm } from '../algorithm.js';
import { AlgorithmFaultError } from '../fault.js';
import { sameData } from '../message.js';
import {
  type MessageBuilder,
  type MessageContainer,
  type MessageLeaf,
  type MessageStructure,
  PLAIN_DATA,
} from './structure.js';

/** The field that makes a record a signature. */
export const SIGNER = 'signer';

const NO_TERMS: readonly MessageTerm[] = [];

/** In place of a message that its language cannot build. */
const UNBUILDABLE = Symbol('unbuildable');

/** The sources of a record that consists of `base` and the entry that `donor` has at `index`. */
interface RecordSources {
  readonly base: MessageTerm;
  readonly donor: MessageTerm;
  readonly index: number;
}

/**
 * A message, or a part of one, as a tree that looks the same in every language. An invented message
 * is only built when it is needed, because most of them are duplicates or cannot be signed.
 */
export class MessageTerm {
  #key: string | undefined;
  #signatures: readonly MessageTerm[] | undefined;
  #message: unknown;
  #build: (() => unknown) | undefined;
  /** Set if this term was made by `withEntryOf`. */
  #sources: RecordSources | undefined;

  constructor(
    readonly structure: MessageStructure,
    readonly top: MessageLeaf | MessageContainer<MessageTerm>,
    build: () => unknown,
  ) {
    this.#build = build;
  }

  static of(structure: MessageStructure, message: unknown): MessageTerm {
    const top = structure.open(message);
    if (top.kind === 'leaf') return new MessageTerm(structure, top, () => message);
    const parts = top.parts.map((part) => MessageTerm.of(structure, part));
    return new MessageTerm(structure, { ...top, parts }, () => message);
  }

  /** The value that the algorithm's functions take. An invented one must pass `isSendable`. */
  get message(): unknown {
    if (this.#build) [this.#message, this.#build] = [this.#build(), undefined];
    return this.#message;
  }

  get parts(): readonly MessageTerm[] {
    return this.top.kind === 'leaf' ? NO_TERMS : this.top.parts;
  }

  /** The names of a record's parts. */
  get keys(): readonly string[] {
    return this.top.kind === 'leaf' ? [] : this.top.keys;
  }

  get number(): number | undefined {
    return this.top.kind === 'leaf' ? this.top.number : undefined;
  }

  /** Equal for equal terms, whatever the order of a record's keys or of a set's elements. */
  get key(): string {
    this.#key ??= keyOf(this.top);
    return this.#key;
  }

  /** Equal for lists of one length, for records with the same keys, and for equal leaves. */
  get form(): string {
    const { top } = this;
    if (top.kind === 'leaf') return `=${top.identity}`;
    const size = top.kind === 'list' ? top.parts.length : JSON.stringify(top.keys);
    return `${top.kind} ${top.type} ${size}`;
  }

  /** The index of the signer among the parts, or −1 unless this term is a signature. */
  get signerIndex(): number {
    return this.top.kind === 'record' ? this.top.keys.indexOf(SIGNER) : -1;
  }

  get signer(): MessageTerm | undefined {
    return this.parts[this.signerIndex];
  }

  /** All signatures in this term, inner ones first. */
  get signatures(): readonly MessageTerm[] {
    if (this.top.kind === 'leaf') return NO_TERMS;
    this.#signatures ??= [
      ...this.parts.flatMap((it) => it.signatures),
      this.signer ? this : [],
    ].flat();
    return this.#signatures;
  }

  /**
   * A container like this one with other parts.
   * @param dropped the index of a key that a record loses
   */
  withParts(parts: readonly MessageTerm[], dropped?: number): MessageTerm {
    if (this.#sources) return withPartsInSources(this.#sources, parts, dropped);
    const keys = this.keys.filter((_, i) => i !== dropped);
    return this.#derived({ keys, parts }, parts, (builder, template, values) =>
      builder.rebuilt(template, values, dropped),
    );
  }

  /** This record, together with the entry that another one has at `index`. */
  withEntryOf(other: MessageTerm, index: number): MessageTerm {
    const keys = [...this.keys, other.keys[index]!];
    const parts = [...this.parts, other.parts[index]!];
    const record = this.#derived({ keys, parts }, [other], (builder, template, [donor]) =>
      builder.extended(template, donor, index),
    );
    record.#sources = { base: this, donor: other, index };
    return record;
  }

  #derived(
    content: Pick<MessageContainer<MessageTerm>, 'keys' | 'parts'>,
    sources: readonly MessageTerm[],
    build: (builder: MessageBuilder, template: unknown, sources: readonly unknown[]) => unknown,
  ): MessageTerm {
    const { structure, top } = this;
    if (top.kind === 'leaf') throw new Error('a leaf has no parts');
    return new MessageTerm(structure, { ...top, ...content }, () => {
      const values = sources.map((it) => it.message);
      if (this.message === UNBUILDABLE || values.includes(UNBUILDABLE)) return UNBUILDABLE;
      return build(structure.builder!, this.message, values) ?? UNBUILDABLE;
    });
  }

  /** A leaf in the same language, or undefined if its messages are opaque. */
  literal(value: number | string | null): MessageTerm | undefined {
    const { structure } = this;
    return structure.builder && MessageTerm.of(structure, structure.builder.literal(value));
  }
}

/**
 * An added entry is the last part of its term, but it may be anywhere in the built message: for
 * example, JavaScript lists integer keys first. A builder matches parts to keys by position, so the
 * new parts go into the two source records instead, and the entry is added again.
 */
function withPartsInSources(
  { base, donor, index }: RecordSources,
  parts: readonly MessageTerm[],
  dropped: number | undefined,
): MessageTerm {
  if (dropped === base.parts.length) return base.withParts(parts);
  const changedDonor = donor.withParts(donor.parts.with(index, parts.at(-1)!));
  return base.withParts(parts.slice(0, -1), dropped).withEntryOf(changedDonor, index);
}

function keyOf(top: MessageTerm['top']): string {
  if (top.kind === 'leaf') return JSON.stringify(top.identity);
  const keys = top.parts.map((it, i) => `${JSON.stringify(top.keys[i] ?? 0)}${it.key}`);
  return `${top.kind} ${top.type}(${top.kind === 'list' ? keys : keys.sort()})`;
}

/**
 * Whether an invented message can be part of an execution. Its language must be able to build it,
 * and a notation that the user has written may only cope with the algorithm's own messages.
 */
export function isSendable(
  { messageText }: Algorithm,
  { structure, message }: MessageTerm,
): boolean {
  if (message === UNBUILDABLE) return false;
  if (messageText === undefined || structure !== PLAIN_DATA) return true;
  try {
    return sameData(messageText.read(messageText.write(message)), message);
  } catch (error) {
    if (error instanceof AlgorithmFaultError) throw error;
    return false;
  }
}

/** The first of the terms with each key. */
export function distinctTerms(terms: readonly MessageTerm[]): readonly MessageTerm[] {
  const seen = new Set<string>();
  return terms.filter(({ key }) => seen.size < seen.add(key).size);
}
