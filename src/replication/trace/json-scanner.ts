const [QUOTE, BACKSLASH, OPEN, CLOSE] = [0x22, 0x5c, 0x7b, 0x7d];

/** Numbers, `true`, `false`, `null` and punctuation have only these characters. */
const OUTSIDE_OF_STRINGS = '":,}[]0123456789+-.Eaeflnrstu';

/** Finds where an object of JSON ends, line by line. It does not check the object. */
export class ObjectScanner {
  #depth = 0;
  /** The last sign outside of strings. An object cannot begin right after a value. */
  #last = ':';

  /**
   * The offset after the object. Otherwise `open`: it goes on in the next line; `cut`: the line
   * ends inside a string; `damaged`: this is not JSON.
   */
  scan(text: string, from: number): number | 'open' | 'cut' | 'damaged' {
    for (let i = from; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (!this.#mayCome(text[i]!)) return 'damaged';
      if (code === QUOTE) i = closingQuote(text, i);
      else if (code === OPEN) this.#depth++;
      else if (code === CLOSE) this.#depth--;
      if (i >= text.length) return 'cut';
      if (this.#depth === 0) return i + 1;
    }
    return 'open';
  }

  #mayCome(sign: string): boolean {
    if (sign === ' ' || sign === '\t') return true;
    const isAllowed = sign === '{' ? ':[,'.includes(this.#last) : OUTSIDE_OF_STRINGS.includes(sign);
    this.#last = sign;
    return isAllowed;
  }
}

function closingQuote(text: string, opening: number): number {
  let i = opening + 1;
  while (i < text.length && text.charCodeAt(i) !== QUOTE)
    i += text.charCodeAt(i) === BACKSLASH ? 2 : 1;
  return i;
}
