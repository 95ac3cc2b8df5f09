/*
 * Generalises the messages of correct processes to those that a Byzantine process can assemble from
 * their parts. A term is a message or a part of one (`term.ts`). Its form is its top level, such as
 * the length of a list, the keys of a record or the value of a leaf.
 */

import type { MessageTerm } from './term.js';

/** The terms at one position that have the same form. */
export interface MessageForm {
  /** The first such term. */
  readonly example: MessageTerm;
  /** What has been seen at each position inside. A set has one entry, for all its elements. */
  readonly parts: readonly Forms[];
  /** The distinct elements of the sets, by key. */
  readonly elements: Map<string, MessageTerm>;
}

/**
 * The forms of some messages. A mixture fills a form with any of the values that were seen at each
 * of its positions, and a set may be any subset of the elements that were seen. So
 * `{sender: 0, value: 1}` and `{sender: 3, value: 0}` have four mixtures. The messages themselves
 * are mixtures too.
 */
export class Forms {
  readonly #forms = new Map<string, MessageForm>();

  /** @param hasSignatures whether any process may be a signer, and sets may have new elements */
  constructor(readonly hasSignatures: boolean) {}

  get all(): readonly MessageForm[] {
    return [...this.#forms.values()];
  }

  add(term: MessageTerm): void {
    const { parts, elements } = this.#formOf(term);
    const isSet = term.top.kind === 'set';
    for (const [i, part] of term.parts.entries()) {
      parts[isSet ? 0 : i]!.add(part);
      if (isSet && !elements.has(part.key)) elements.set(part.key, part);
    }
  }

  /** Whether a term is a mixture. It does not matter who has made the signatures in it. */
  includes(term: MessageTerm): boolean {
    const form = this.#forms.get(term.form);
    return form !== undefined && this.fits(form, term);
  }

  /** Whether a term is a mixture of one of these forms. */
  fits({ example, parts, elements }: MessageForm, term: MessageTerm): boolean {
    if (term.form !== example.form) return false;
    const { hasSignatures } = this;
    if (term.top.kind === 'set')
      return term.parts.every((it) =>
        hasSignatures ? parts[0]!.includes(it) : elements.has(it.key),
      );
    const signer = hasSignatures ? term.signerIndex : -1;
    return term.parts.every((it, i) => i === signer || parts[i]!.includes(it));
  }

  /** The number of mixtures without signatures. It may be infinite. */
  count(): number {
    const sizeOf = ({ example, parts, elements }: MessageForm): number =>
      example.top.kind === 'set'
        ? 2 ** elements.size
        : parts.reduce((product, it) => product * it.count(), 1);
    return this.all.reduce((sum, form) => sum + sizeOf(form), 0);
  }

  #formOf(example: MessageTerm): MessageForm {
    const key = example.form;
    const known = this.#forms.get(key);
    if (known) return known;
    const length = example.top.kind === 'set' ? 1 : example.parts.length;
    const parts = Array.from({ length }, () => new Forms(this.hasSignatures));
    return this.#forms.set(key, { example, parts, elements: new Map() }).get(key)!;
  }
}
