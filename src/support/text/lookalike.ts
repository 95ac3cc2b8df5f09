/** Characters that word processors substitute, with their names and plain equivalents. */
const LOOKALIKES: Readonly<Record<string, readonly [name: string, write: string]>> = {
  '\u223c': ['a tilde operator', '~'],
  '\u02dc': ['a small tilde', '~'],
  '\u301c': ['a wave dash', '~'],
  '\u2010': ['a typographic hyphen', '-'],
  '\u2011': ['a non-breaking hyphen', '-'],
  '\u2012': ['a figure dash', '-'],
  '\u2013': ['an en dash', '-'],
  '\u2014': ['an em dash', '-'],
  '\u2212': ['a minus sign', '-'],
  '\u2236': ['a ratio sign', ':'],
  '\u00a0': ['a non-breaking space', 'a space'],
  '\u2002': ['an en space', 'a space'],
  '\u2003': ['an em space', 'a space'],
  '\u2007': ['a figure space', 'a space'],
  '\u2009': ['a thin space', 'a space'],
  '\u202f': ['a narrow non-breaking space', 'a space'],
  '\u3000': ['a full-width space', 'a space'],
  '\u00ad': ['a soft hyphen', ''],
  '\u200b': ['a zero-width space', ''],
  '\u200e': ['a left-to-right mark', ''],
  '\u200f': ['a right-to-left mark', ''],
  '\u2060': ['a word joiner', ''],
  '\ufeff': ['a byte-order mark', ''],
  '\u0440': ['a Cyrillic letter', 'p'],
  '\u0420': ['a Cyrillic letter', 'p'],
  '\u03c1': ['a Greek letter', 'p'],
  '\u0445': ['a Cyrillic letter', 'x'],
  '\u00d7': ['a multiplication sign', 'x'],
};

/** The offset of a look-alike character, and a message that says how to fix it. */
export interface Lookalike {
  readonly offset: number;
  readonly message: string;
}

/** Finds the first look-alike character at or after an offset. */
export function lookalikeIn(text: string, from = 0): Lookalike | undefined {
  for (const { 0: character, index } of text.slice(from).matchAll(/[^\0-\x7f]/gu)) {
    const [name, write] = LOOKALIKES[character] ?? compatible(character) ?? [];
    if (name === undefined) continue;
    const code = (character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
    const isVisible = !/[\s\p{Cf}]/u.test(character);
    const what = `${isVisible ? `${character} is` : 'found'} ${name} (U+${code})`;
    return {
      offset: from + index,
      message: `${what}; ${write ? `replace it with ${write}` : 'delete it'}`,
    };
  }
  return undefined;
}

/** Replaces look-alike characters with their plain equivalents. */
export function withoutLookalikes(text: string): string {
  return text.replace(/[^\0-\x7f]/gu, (character) => {
    const [, write] = LOOKALIKES[character] ?? compatible(character) ?? [character, character];
    return write === 'a space' ? ' ' : write;
  });
}

/**
 * Matches quotation marks, which the notation ignores, and everything that `normalizeLine` may
 * change.
 */
const [QUOTATION, SUSPECT_CHARACTER] = [/["'`“”„‟‘’‚‛«»‹›]/, /[^\0-\x7f]|["'`]|P(?=[\d₀-₉])/gu];

/** Whether `normalizeLine` might change the text. */
export function mayHaveLookalikes(text: string): boolean {
  return text.search(SUSPECT_CHARACTER) >= 0;
}

/**
 * Normalises a line of notation, and calls `note` for each change. Visible characters keep their
 * positions.
 */
export function normalizeLine(text: string, note: NoteChange): string {
  return text.replace(SUSPECT_CHARACTER, (found, offset: number) => {
    const plain = QUOTATION.test(found) ? ' ' : found === 'P' ? 'p' : withoutLookalikes(found);
    if (plain !== found) note(offset, changeText(found, plain));
    return plain;
  });
}

/** Normalises only spaces and invisible characters, for a text that is not in our notation. */
export function withPlainSpaces(text: string, note: NoteChange): string {
  return text.replace(/(?! )[\p{Zs}\p{Cf}]/gu, (found, offset: number) => {
    const plain = withoutLookalikes(found);
    if (plain !== found) note(offset, changeText(found, plain));
    return plain;
  });
}

type NoteChange = (offset: number, message: string) => void;

function changeText(found: string, plain: string): string {
  const code = (found.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  const shown = /[\s\p{Cf}]/u.test(found) ? `U+${code}` : found;
  return plain.trim() === '' ? `ignored ${shown}` : `read ${shown} as ${plain}`;
}

/** Recognises all other spaces, and subscripts, superscripts and full-width characters. */
function compatible(character: string): readonly [name: string, write: string] | undefined {
  if (/\p{Zs}/u.test(character)) return ['a typographic space', 'a space'];
  const plain = character.normalize('NFKC');
  if (!/^[!-~]$/.test(plain)) return undefined;
  if (/[\u2080-\u2089]/.test(character)) return ['a subscript', plain];
  return [/[\uff01-\uff5e]/.test(character) ? 'a full-width character' : 'a superscript', plain];
}
