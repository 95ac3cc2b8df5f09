import type { Algorithm } from '../algorithm/algorithm.js';
import { NoAnswer } from '../algorithm/fault.js';
import { sameData } from '../algorithm/message.js';
import {
  type MessageContainer,
  type MessageLeaf,
  type MessageStructure,
  PLAIN_DATA,
} from './structure.js';

/** The field that makes a record a signature. */
export const SIGNER = 'signer';

const NO_TERMS: readonly MessageTerm[] = [];

/** A message, or a part of one, as a tree that looks the same in every language. */
export class MessageTerm {
  #key: string | undefined;
  #signatures: readonly MessageTerm[] | undefined;

  /** @param message the value that the algorithm's functions take */
  constructor(
    readonly structure: MessageStructure,
    readonly message: unknown,
    readonly top: MessageLeaf | MessageContainer<MessageTerm>,
  ) {}

  static of(structure: MessageStructure, message: unknown): MessageTerm {
    const top = structure.open(message);
    if (top.kind === 'leaf') return new MessageTerm(structure, message, top);
    const parts = top.parts.map((part) => MessageTerm.of(structure, part));
    return new MessageTerm(structure, message, { ...top, parts });
  }

  get parts(): readonly MessageTerm[] {
    return this.top.kind === 'leaf' ? NO_TERMS : this.top.parts;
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
   * A container like this one with other parts, or undefined if the language cannot make one.
   * @param dropped the index of a key that a record loses
   */
  withParts(parts: readonly MessageTerm[], dropped?: number): MessageTerm | undefined {
    const { structure, top } = this;
    if (top.kind === 'leaf') return undefined;
    const values = parts.map((it) => it.message);
    const message = structure.builder?.rebuilt(this.message, values, dropped);
    if (message === undefined) return undefined;
    const keys = top.keys.filter((_, i) => i !== dropped);
    return new MessageTerm(structure, message, { ...top, keys, parts });
  }

  /** A leaf in the same language, or undefined if its messages are opaque. */
  literal(value: number | string | null): MessageTerm | undefined {
    const { structure } = this;
    return structure.builder && MessageTerm.of(structure, structure.builder.literal(value));
  }
}

function keyOf(top: MessageTerm['top']): string {
  if (top.kind === 'leaf') return JSON.stringify(top.identity);
  const keys = top.parts.map((it, i) => `${JSON.stringify(top.keys[i] ?? 0)}${it.key}`);
  return `${top.kind} ${top.type}(${top.kind === 'list' ? keys : keys.sort()})`;
}

/**
 * Whether an invented message can be part of an execution. A notation that the user has written
 * may only cope with the algorithm's own messages.
 */
export function isWritable(
  { messageText }: Algorithm,
  { structure, message }: MessageTerm,
): boolean {
  if (messageText === undefined || structure !== PLAIN_DATA) return true;
  try {
    return sameData(messageText.read(messageText.write(message)), message);
  } catch (error) {
    if (error instanceof NoAnswer) throw error;
    return false;
  }
}
