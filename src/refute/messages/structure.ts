import { writeData } from '../algorithm/data-text.js';

/** A message, or a part of one, that cannot be taken apart. */
export interface MessageLeaf {
  readonly kind: 'leaf';
  /** Equal only for equal leaves. */
  readonly identity: string;
  readonly text: string;
  /** Set if the leaf is a number. */
  readonly number?: number | undefined;
}

/** A message, or a part of one, that consists of other parts. */
export interface MessageContainer<Part = unknown> {
  readonly kind: 'list' | 'record' | 'set';
  /** The name of its class. It is empty for JavaScript data, and for Python's lists and dicts. */
  readonly type: string;
  /** The name of each part of a record. */
  readonly keys: readonly string[];
  readonly parts: readonly Part[];
}

/** How the messages of one language are taken apart and put together. */
export interface MessageStructure {
  /** The top level of a message or part. */
  open(message: unknown): MessageLeaf | MessageContainer;
  /** Missing if messages are opaque, so that no new ones can be made. */
  readonly builder?: MessageBuilder;
  /** Set if the algorithm's `showMessage` is the language's default, and not the user's own. */
  readonly hasDefaultText?: boolean;
}

interface MessageBuilder {
  /**
   * A container like `template` with other parts, or undefined if the language cannot make one.
   * @param dropped the index of a key that a record loses
   */
  rebuilt(template: unknown, parts: readonly unknown[], dropped?: number): unknown;
  literal(value: number | string | null): unknown;
}

/** The messages of JavaScript and TypeScript. Only copies from `copyMessage` may be opened. */
export const PLAIN_DATA: MessageStructure = {
  open(data) {
    if (Array.isArray(data)) return { kind: 'list', type: '', keys: [], parts: Array.from(data) };
    if (typeof data === 'object' && data !== null)
      return { kind: 'record', type: '', keys: Object.keys(data), parts: Object.values(data) };
    const text = writeData(data);
    const number = typeof data === 'number' ? data : undefined;
    return { kind: 'leaf', identity: text, text, number };
  },
  builder: {
    rebuilt(template, parts, dropped) {
      if (Array.isArray(template)) return [...parts];
      const keys = Object.keys(template as object).filter((_, i) => i !== dropped);
      return Object.fromEntries(keys.map((key, i) => [key, parts[i]]));
    },
    literal: (value) => value,
  },
};
