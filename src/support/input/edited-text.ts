import { bisect } from '../collections/bisect.js';

/** The offsets of a substring, from `from` up to, but excluding, `to`. */
export interface TextSpan {
  readonly from: number;
  readonly to: number;
}

/** `found` was at offset `from` of the old text, and `written` is at `start` of the new one. */
interface TextEdit {
  readonly from: number;
  readonly start: number;
  readonly found: string;
  readonly written: string;
}

/**
 * A text that remembers where its characters were before it was edited, so that an error in the
 * edited text can be shown in the original. After `\sim_{p_1} 000` has become `~p1 000`, the `1`
 * comes from offset 8, and the `~` from all of `\sim_{p_1}`.
 */
export class EditedText {
  /** @param spanOf the part of the original text that the character at an offset comes from */
  constructor(
    readonly text: string,
    readonly spanOf: (offset: number) => TextSpan = (from) => ({ from, to: from + 1 }),
  ) {}

  /** Puts parts of one original text together again. */
  static concat(parts: readonly EditedText[]): EditedText {
    const starts = [0];
    for (const { text } of parts) starts.push(starts.at(-1)! + text.length);
    return new EditedText(parts.map((part) => part.text).join(''), (offset) => {
      const index = bisect(1, parts.length, (i) => starts[i]! > offset) - 1;
      return parts[index]!.spanOf(offset - starts[index]!);
    });
  }

  slice({ from, to }: TextSpan): EditedText {
    return new EditedText(this.text.slice(from, to), (offset) => this.spanOf(from + offset));
  }

  /** Replaces every match of a global pattern. `write` gets the match and its original offset. */
  replace(pattern: RegExp, write: (match: RegExpExecArray, offset: number) => string): EditedText {
    // `matchAll` copies the pattern, which costs more than this search. Most lines have no match.
    if (this.text.search(pattern) < 0) return this;
    const edits: TextEdit[] = [];
    let text = '';
    let end = 0;
    for (const match of this.text.matchAll(pattern)) {
      const { 0: found, index: from } = match;
      const written = write(match, this.spanOf(from).from);
      text += this.text.slice(end, from);
      if (written.length !== found.length) edits.push({ from, start: text.length, found, written });
      text += written;
      end = from + found.length;
    }
    if (end === 0) return this;
    return new EditedText(text + this.text.slice(end), (offset) => {
      const { from, to } = spanBefore(edits, offset);
      const first = this.spanOf(from);
      return to === from + 1 ? first : { from: first.from, to: this.spanOf(to - 1).to };
    });
  }
}

function spanBefore(edits: readonly TextEdit[], offset: number): TextSpan {
  const edit = edits[bisect(0, edits.length, (i) => edits[i]!.start > offset) - 1];
  if (edit === undefined) return { from: offset, to: offset + 1 };
  const { from, start, found, written } = edit;
  const beyond = offset - start - written.length;
  const kept = beyond >= 0 ? found.length + beyond : keptAt(edit, offset - start);
  return kept < 0 ? { from, to: from + found.length } : { from: from + kept, to: from + kept + 1 };
}

/**
 * The offset in `found` of character `i` of `written`, or −1 if it is new. Markup comes before its
 * content, so characters are matched from the end.
 */
function keptAt({ found, written }: TextEdit, i: number): number {
  let end = found.length;
  let kept = -1;
  for (let k = written.length - 1; k >= i; k--) {
    kept = end > 0 && written[k] !== ' ' ? found.lastIndexOf(written[k]!, end - 1) : -1;
    if (kept >= 0) end = kept;
  }
  return kept;
}
