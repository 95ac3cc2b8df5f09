import { writeData } from '../data-text.js';

/** A message, or a part of one, that cannot be taken apart. */
export interface MessageLeaf {
  readonly kind: 'leaf';
  /** Equal only for equal leaves. */
  readonly identity: string;
  readonly text: string;
  /** Set if the leaf is a number. */
  readonly number?: number | undefined;
  /** Set if it is a string. */
  readonly string?: string | undefined;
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

export interface MessageBuilder {
  /**
   * A container like `template` with other parts, or undefined if the language cannot make one.
   * @param dropped the index of a key that a record loses
   */
  rebuilt(template: unknown, parts: readonly unknown[], dropped?: number): unknown;
  /** Likewise, a record like `template` that also has the entry of `donor` at `index`. */
  extended(template: unknown, donor: unknown, index: number): unknown;
  literal(value: number | string | null): unknown;
}

/** The part of a sparse array at an index that has no element. */
const HOLE = Symbol('hole');

/** The messages of JavaScript and TypeScript. Only copies from `copyMessage` may be opened. */
export const PLAIN_DATA: MessageStructure = {
  open(data) {
    if (data === HOLE) return { kind: 'leaf', identity: '', text: '<empty>' };
    if (Array.isArray(data)) {
      const parts = Array.from(data, (part, i) => (i in data ? part : HOLE));
      return { kind: 'list', type: '', keys: [], parts };
    }
    if (typeof data === 'object' && data !== null)
      return { kind: 'record', type: '', keys: Object.keys(data), parts: Object.values(data) };
    const text = writeData(data);
    const number = typeof data === 'number' ? data : undefined;
    return {
      kind: 'leaf',
      identity: text,
      text,
      number,
      ...(typeof data === 'string' && { string: data }),
    };
  },
  builder: {
    rebuilt(template, parts, dropped) {
      if (Array.isArray(template)) return arrayOf(parts);
      const keys = Object.keys(template as object).filter((_, i) => i !== dropped);
      return Object.fromEntries(keys.map((key, i) => [key, parts[i]]));
    },
    extended: (template, donor, index) =>
      Object.fromEntries([
        ...Object.entries(template as object),
        Object.entries(donor as object)[index]!,
      ]),
    literal: (value) => value,
  },
};

function arrayOf(parts: readonly unknown[]): readonly unknown[] {
  const array = new Array(parts.length);
  for (const [i, part] of parts.entries()) if (part !== HOLE) array[i] = part;
  return array;
}
