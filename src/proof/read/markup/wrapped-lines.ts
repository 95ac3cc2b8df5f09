import { CLAUSE_START } from '../../../model/notation/clause.js';
import { bisect } from '../../../support/collections/bisect.js';
import { type Invalid, toInvalid } from '../../../support/input/diagnostic.js';
import {
  MAX_LINE_BYTES,
  type TextLine,
  tooLong,
  typedPosition,
  typedSpan,
} from '../../../support/input/lines.js';
import type { Reading } from '../../../support/input/reading.js';
import type { LineJoiner } from '../../../support/input/text-reader.js';
import { termsOf } from '../terms.js';
import { endsWithSign, plainLine, plainNotation, wrapSeparator } from './markup.js';
import { RowNumbers } from './row-numbers.js';

/** After this many lines, the finished steps are passed on, so that memory stays bounded. */
const LINES_PER_BATCH = 32;

/**
 * Joins the lines of a chain that break in the middle of a step.
 *
 * A break inside an execution continues only on the line directly below. A sign at the end of a
 * line waits for its execution, even across comments and blank lines:
 *
 *     000 ~p1   # a comment still labels 000
 *
 *     000
 *       p0@1-p2
 */
export class WrappedLines<Result> implements LineJoiner<Result> {
  readonly #rowNumbers = new RowNumbers();
  #held: HeldLine | undefined;

  /** @param take receives each complete line */
  constructor(
    readonly reading: Reading,
    readonly take: (line: TextLine) => Result | Invalid | undefined,
  ) {}

  get isEmpty(): boolean {
    return this.#held === undefined;
  }

  add(typed: TextLine): Result | Invalid | undefined {
    // Blank lines and code fences do not always reach `pause`, but they leave a gap in the numbers.
    const stop = this.#held?.isDirectlyAbove(typed) ? undefined : this.pause();
    if (stop) {
      return stop;
    }

    const line = this.#rowNumbers.withoutNumber(typed);
    const held = this.#held;
    const separator = held?.separatorBefore(line);
    if (held === undefined || separator === undefined) {
      return this.#start(line);
    }

    const next = plainLine(line, this.reading)!;
    this.reading.note(typedPosition(next, next.indent), 'a wrapped line was joined');
    held.append(separator, next);
    if (held.length > MAX_LINE_BYTES) {
      return toInvalid(tooLong({ line: line.number, column: 1 }));
    }

    if (line.comment !== undefined) {
      return this.pause();
    }
    return held.lineCount >= LINES_PER_BATCH ? this.#takeFinishedSteps(held) : undefined;
  }

  pause(): Result | Invalid | undefined {
    const held = this.#held;
    if (held === undefined || held.isPaused) {
      return undefined;
    }
    if (!held.endsWithSign()) {
      return this.flush();
    }
    held.isPaused = true;
    return this.#takeFinishedSteps(held);
  }

  flush(): Result | Invalid | undefined {
    const held = this.#held;
    this.#held = undefined;
    return held && this.take(held.whole());
  }

  /** Handles a line that does not continue the held one. */
  #start(line: TextLine): Result | Invalid | undefined {
    // A line of mere markup, such as `\]`, does not separate a sign from its execution.
    if (this.#held?.endsWithSign() && plainNotation(line.text).trim() === '') {
      return this.pause() ?? this.take(line);
    }

    const result = this.flush();
    if (result) {
      return result;
    }
    this.#held = new HeldLine(line, this.reading);
    return line.comment === undefined ? undefined : this.pause();
  }

  #takeFinishedSteps(held: HeldLine): Result | Invalid | undefined {
    const finished = held.removeFinishedSteps();
    const result = finished && this.take(finished);
    if (result) {
      this.#held = undefined;
    }
    return result;
  }
}

/** A line of the file, in plain notation, within the text of a joined line. */
interface Part {
  readonly line: TextLine;
  /** The offset in the joined text at which this part begins. */
  readonly start: number;
  /** The offset in the joined text minus the offset in `line`. */
  readonly shift: number;
}

/** One or more lines that the next line may continue. */
class HeldLine {
  /** Whether a comment or a blank line has followed the sign at the end. */
  isPaused = false;
  /** Empty as long as the first line is neither joined nor split, and so keeps its markup. */
  #parts: Part[] = [];
  #text: string;
  #number: number;
  #comment: string | undefined;
  #hasClause = false;

  constructor(
    readonly first: TextLine,
    readonly reading: Reading,
  ) {
    this.#text = first.text;
    this.#number = first.number;
    this.#comment = first.comment;
  }

  get length(): number {
    return this.#text.length;
  }

  get lineCount(): number {
    return this.#parts.length;
  }

  get #last(): TextLine {
    return this.#parts.at(-1)?.line ?? this.first;
  }

  isDirectlyAbove(next: TextLine): boolean {
    return next.number === this.#last.number + 1;
  }

  endsWithSign(): boolean {
    return this.isPaused || endsWithSign(this.#last.text);
  }

  /** Returns undefined if `next` does not continue this line. */
  separatorBefore(next: TextLine): string | undefined {
    if (next.text[next.indent] === '~') {
      return undefined;
    }
    const { text } = this.#last;
    const end = this.#parts.length > 0 ? text : plainNotation(text);
    return end.trim() === '' ? undefined : wrapSeparator(end, plainNotation(next.text));
  }

  /** @param next a line in plain notation */
  append(separator: string, next: TextLine): void {
    this.#removeMarkup();
    // A sign that has waited counts as the start of its execution's line.
    if (this.isPaused && this.#parts.length === 1 && /^\s*[~≈=]/.test(this.#text)) {
      this.#number = next.number;
    }
    const start = this.#text.length + separator.length;
    this.#addPart({ line: next, start, shift: start - next.indent });
    this.#text += separator + next.text.slice(next.indent);
    this.#comment = next.comment ?? this.#comment;
    this.isPaused = false;
  }

  whole(): TextLine {
    return this.#parts.length === 0 ? this.first : this.#lineUpTo(this.#text.length);
  }

  /**
   * Splits off the text before the last line's last sign, if there is any. A definition and a line
   * with a clause stay in one piece.
   */
  removeFinishedSteps(): TextLine | undefined {
    this.#removeMarkup();
    const { line, shift } = this.#parts.at(-1)!;
    const term = [...termsOf(line.text)].at(-1)!;
    const signAt = term.signAt + shift;
    const isStep = term.sign !== undefined && term.sign !== ':=' && !this.#hasClause;
    if (!isStep || signAt <= this.#text.search(/\S/)) {
      return undefined;
    }

    const finished = { ...this.#lineUpTo(signAt), isContinued: true };
    this.#parts = [{ line, start: 0, shift: -term.signAt }];
    this.#text = line.text.slice(term.signAt);
    this.#number = line.number;
    this.#comment = undefined;
    return finished;
  }

  #removeMarkup(): void {
    if (this.#parts.length === 0) {
      const line = plainLine(this.first, this.reading)!;
      this.#addPart({ line, start: 0, shift: 0 });
      this.#text = line.text;
    }
  }

  #addPart(part: Part): void {
    this.#parts.push(part);
    this.#hasClause ||= CLAUSE_START.test(part.line.text);
  }

  #lineUpTo(end: number): TextLine {
    const parts = this.#parts;
    const text = this.#text.slice(0, end).trimEnd();
    return {
      text,
      indent: text.search(/\S/),
      number: this.#number,
      comment: this.#comment,
      wraps: this.#last.number - this.#number,
      typedAt: (offset) => {
        const nextPart = bisect(1, parts.length, (i) => parts[i]!.start > offset);
        const { line, shift } = parts[nextPart - 1]!;
        return typedSpan(line, offset - shift);
      },
    };
  }
}
