/** A letter of a script that puts no spaces between its words. */
const UNSPACED = /[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Thai}\p{sc=Laoo}\p{sc=Khmr}\p{sc=Mymr}]/u;

const OPENING = /[\p{Ps}\p{Pi}]$/u;

/**
 * Wraps text in a script without spaces, such as Chinese, between its words. No line starts with
 * closing punctuation or a formula. Text in any other script stays on one line.
 * @param unbreakable global patterns within whose matches no line may end
 */
export function unspacedLines(
  text: string,
  fits: (line: string) => boolean,
  unbreakable: readonly RegExp[] = [],
): readonly string[] {
  if (!UNSPACED.test(text) || fits(text)) return [text];
  const lines: string[] = [];
  for (const word of wordsIn(text, unbreakable)) {
    const isAdded = lines.length > 0 && fits(lines.at(-1) + word);
    lines.push(isAdded ? lines.pop() + word : word);
  }
  return lines;
}

/** Each word with the punctuation around it. */
function wordsIn(text: string, unbreakable: readonly RegExp[]): readonly string[] {
  const isJoined = new Uint8Array(text.length);
  for (const match of unbreakable.flatMap((pattern) => [...text.matchAll(pattern)])) {
    isJoined.fill(1, match.index + 1, match.index + match[0].length);
  }

  const words: string[] = [];
  for (const { segment, index } of new Intl.Segmenter('en', { granularity: 'word' }).segment(
    text,
  )) {
    const mayStart = !isJoined[index] && (UNSPACED.test(segment) || OPENING.test(segment));
    const starts = words.length === 0 || (mayStart && !OPENING.test(words.at(-1)!));
    words.push(starts ? segment : words.pop() + segment);
  }
  return words;
}
