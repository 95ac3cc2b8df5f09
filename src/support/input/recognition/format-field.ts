import { COLON, JsonScanner, QUOTE } from '../json/scanner.js';

/**
 * Finds the field `format` of the outermost object in a stream of JSON, in constant memory. It does
 * not validate, so a damaged document is still recognised, and its reader reports the damage.
 */
export class FormatField {
  /** The field's value, once it is known. */
  value: unknown;
  /** Whether the field or the end of the object has been reached. */
  hasEnded = false;

  readonly #scanner = new JsonScanner(1);
  #isAtValue = false;

  write(chunk: Uint8Array): void {
    const scanner = this.#scanner;
    for (let index = 0; !this.hasEnded; index++) {
      index = scanner.next(chunk, index);
      if (index === chunk.length) {
        return;
      }

      const hasValue = this.#isAtValue && chunk[index] === QUOTE;
      this.value = hasValue ? scanner.lastString : undefined;
      this.hasEnded = hasValue || scanner.depth <= 0;
      this.#isAtValue = chunk[index] === COLON && scanner.lastString === 'format';
    }
  }
}
