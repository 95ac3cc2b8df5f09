import { addToGroup } from '../../../../support/collections/groups.js';
import { editDistance } from '../../../../support/text/closest.js';
import { wordsOf } from '../../class/student-index.js';

/** How a grade table names a student. Either may be empty. */
export interface RowKey {
  readonly identifier: string;
  readonly name: string;
}

/** Finds the student, or the recorded row, that a row of a grade table is about. */
export class RowFinder<Item> {
  readonly #byName = new Map<string, Item[]>();
  readonly #byIdentifier = new Map<string, Item[]>();

  constructor(
    items: readonly Item[],
    readonly keyOf: (item: Item) => RowKey,
  ) {
    for (const item of items) {
      const { identifier, name } = keyOf(item);
      addToGroup(this.#byName, name, item);
      addToGroup(this.#byIdentifier, withoutLeadingZeros(identifier), item);
    }
  }

  /**
   * Matches both the name and the identifier or, failing that, one of them. If they now belong to
   * different students, there is no match.
   */
  find(key: RowKey): Item | undefined {
    const identifier = withoutLeadingZeros(key.identifier);
    const named = this.#byName.get(key.name) ?? [];
    const identified = this.#byIdentifier.get(identifier) ?? [];
    const exact = onlyItemOf(
      named.filter((item) => withoutLeadingZeros(this.keyOf(item).identifier) === identifier),
    );
    if (exact !== undefined) {
      return exact;
    }

    const byIdentifier = identifier === '' ? undefined : onlyItemOf(identified);
    if (byIdentifier !== undefined) {
      return named.length === 0 ? byIdentifier : undefined;
    }
    // Moodle never changes an ID, so a row with another one is about a namesake.
    return identifier.startsWith('Participant') ? undefined : onlyItemOf(named);
  }
}

/** Whether two names may be the same person's, even if one was corrected or garbled. */
export function mayBeSameName(first: string, second: string): boolean {
  const asciiLetters = (name: string): string => name.replace(/[^a-z]/gi, '');
  const sharesWord = wordsOf(first).some((word) => wordsOf(second).includes(word));
  if (sharesWord) {
    return true;
  }

  // A wrong encoding keeps only the ASCII letters, but those cannot tell non-Latin names apart.
  return isNonLatin(first) && isNonLatin(second)
    ? wordsOf(first).join('') === wordsOf(second).join('')
    : asciiLetters(first) === asciiLetters(second);
}

/** Whether two names differ only a little, as "Jörg Süß" and "Joerg Suess" do. */
export function isRespelling(first: string, second: string): boolean {
  const spelling = (name: string): string =>
    wordsOf(name)
      .join('')
      .replace(/([aou])e/g, '$1');
  const shorter = Math.min(spelling(first).length, spelling(second).length);
  return editDistance(spelling(first), spelling(second)) <= shorter / 3;
}

function isNonLatin(name: string): boolean {
  return /\p{L}/u.test(name) && !/\p{Script=Latin}/u.test(name);
}

/** A spreadsheet drops them. */
function withoutLeadingZeros(identifier: string): string {
  return identifier.replace(/^0+/, '');
}

function onlyItemOf<Item>(items: readonly Item[]): Item | undefined {
  return items.length === 1 ? items[0] : undefined;
}
