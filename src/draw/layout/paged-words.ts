import { joinedWhile } from '../model/label.js';
import { splitLabel } from '../model/label-parts.js';
import type { Block } from './figure.js';

/**
 * Splits a text into parts of at most this height, for overlays that show them in turn below one
 * diagram. A part ends with a sentence, or at a comma if a whole sentence is too tall.
 */
export function pagedWords(
  words: string,
  height: number,
  layOut: (words: string) => Block,
): readonly Block[] {
  const fits = (part: string): boolean => layOut(part).height <= height;
  const sentences = splitLabel(words, /(?<=\.) (?=[A-Zαβp])/).filter(Boolean);
  const pieces = sentences.flatMap((sentence) =>
    fits(sentence) ? sentence : splitLabel(sentence, /(?<=,) /),
  );

  return joinedWhile(pieces, fits).map((part) => layOut(part));
}
