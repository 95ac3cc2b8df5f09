import { once } from '../../../../support/collections/lazy.js';
import { distinctTerms, type MessageTerm } from './term.js';

/**
 * What correct processes send at one position of their messages, such as "the field `value` of the
 * first item in a list of two".
 */
export class MessagePosition {
  readonly #inner = new Map<string, MessagePosition>();

  /**
   * @param values the distinct values that count in the current round
   * @param byRound the values of each round
   */
  constructor(
    readonly values: readonly MessageTerm[],
    readonly byRound: readonly (readonly MessageTerm[])[],
  ) {}

  /** The position of one part of a value that is here. All members of a set share one. */
  inside(parent: MessageTerm, index: number): MessagePosition {
    const { form } = parent;
    const isSet = parent.top.kind === 'set';
    const name = isSet ? form : `${index} ${form}`;
    const partsOf = (values: readonly MessageTerm[]) =>
      distinctTerms(
        values.flatMap((it) => (it.form !== form ? [] : isSet ? it.parts : it.parts[index]!)),
      );
    if (!this.#inner.has(name))
      this.#inner.set(name, new MessagePosition(partsOf(this.values), this.byRound.map(partsOf)));
    return this.#inner.get(name)!;
  }

  /** The items of the lists that are here, and the members of the sets. */
  readonly items = once((): readonly MessageTerm[] =>
    distinctTerms(this.values.flatMap((it) => (it.top.kind === 'record' ? [] : it.parts))),
  );

  /** Whether one type occurs at every index of the lists. Otherwise they are really tuples. */
  readonly hasOneItemType = once((): boolean => {
    const types: Set<string>[] = [];
    for (const { parts } of this.values.filter(isList))
      for (const [i, part] of parts.entries()) types[i] = (types[i] ?? new Set()).add(typeOf(part));
    const isEverywhere = (type: string) => types.every((it) => it.has(type) || isAbsent(it));
    return types.some((some) => [...some].some(isEverywhere));
  });

  /** Whether correct processes send lists of different lengths within some round. */
  readonly hasVaryingLength = once((): boolean =>
    this.byRound.some(
      (values) => new Set(values.filter(isList).map((it) => it.parts.length)).size > 1,
    ),
  );
}

function isList({ top }: MessageTerm): boolean {
  return top.kind === 'list';
}

/** The leaves that stand for a missing item, which fits any type. */
const ABSENT = new Set(['null', 'undefined', '<empty>', 'None']);

function typeOf({ top }: MessageTerm): string {
  if (top.kind !== 'leaf') return top.kind;
  return top.number !== undefined ? 'number' : ABSENT.has(top.text) ? 'absent' : 'other';
}

function isAbsent(types: ReadonlySet<string>): boolean {
  return types.size === 1 && types.has('absent');
}
