import type { Crash, Execution, Omission, Value } from '../../kernel/model/execution.js';
import type { OmissionKind } from '../../kernel/model/model.js';
import { OMISSION_KINDS, OMISSION_SIGNS } from '../../model/failures/omissions.js';
import { viewOf } from './literals.js';

const LINE_FEED = 0x0a;
const SPACE = 0x20;
const HASH = 0x23;
const COMMA = 0x2c;
const MINUS = 0x2d;
const ZERO = 0x30;
const COLON = 0x3a;
const AT = 0x40;
const P = 0x70;
const TILDE = 0x7e;

const NO_BYTES: Uint8Array = new Uint8Array(0);

/** Maps each byte to the kind of omission that it denotes. */
const KINDS: readonly (OmissionKind | undefined)[] = Array.from({ length: 256 }, (_, byte) =>
  OMISSION_KINDS.find((kind) => OMISSION_SIGNS[kind].charCodeAt(0) === byte),
);

/**
 * Reads links in the text format straight from bytes, as in `~p1 0000 p0@1-p3 # comment`. It
 * reads the spellings that `TextWriter` produces and leaves every other line to the parser,
 * so it only saves time. A part that is spelled like its predecessor becomes the same object,
 * which the kernel does not check again.
 *
 * In that example, p1 is the witness, 0000 are the inputs, and p0 crashes in round 1 without
 * reaching p3. An omission has `!`, `?` or `/` as its marker instead of `@`. After a successful
 * `scan`, the public fields describe the line until the next call.
 */
export class TextScanner {
  /** The execution of the last scanned line, or undefined if it has only a comment or nothing. */
  execution: Execution | undefined;
  witness: number | undefined;
  /** The column where the execution begins, from 1. */
  column = 0;
  /** The offset of the line's `#`, or −1. */
  comment = -1;
  #bytes = NO_BYTES;
  #view = viewOf(NO_BYTES);
  /** The offset of the last line feed. No scan passes it, since no token contains one. */
  #lastLineFeed = -1;
  /** The last number and process list that were read, since the methods return only offsets. */
  #number = 0;
  #peers: readonly number[] = [];
  #inputs: readonly Value[];
  /** Each process's last crash, and where it is spelled in `#bytes`. A length of 0 means none. */
  readonly #crashes: Crash[];
  readonly #offsets: Int32Array;
  readonly #lengths: Int32Array;
  /** Scratch space for the processes of a list, and for the crashes of a line. */
  readonly #named: Int32Array;
  readonly #lineCrashes: Crash[];

  /** @param first the number of the first process in the text */
  constructor(
    readonly n: number,
    readonly first: number,
  ) {
    this.#inputs = new Array<Value>(n).fill(0);
    this.#crashes = new Array<Crash>(n).fill({ process: 0, round: 0, reaches: [] });
    this.#offsets = new Int32Array(n);
    this.#lengths = new Int32Array(n);
    this.#named = new Int32Array(n);
    this.#lineCrashes = [...this.#crashes, this.#crashes[0]!];
  }

  /** Call this when the scanned buffer may have been reused. */
  forget(): void {
    this.#bytes = NO_BYTES;
  }

  /**
   * Returns the offset of the line feed that ends the line at `start`, or −1 to leave the line to
   * the parser.
   */
  scan(bytes: Uint8Array, start: number): number {
    if (bytes !== this.#bytes) this.#open(bytes);
    if (start > this.#lastLineFeed) return -1;
    this.execution = undefined;
    let at = bytes[start] === TILDE ? this.#link(bytes, start) : start;
    if (at < 0) return -1;
    while (bytes[at] === SPACE) at++;
    this.comment = bytes[at] === HASH ? at : -1;
    if (this.comment >= 0) return this.#endOfLine(bytes, at);
    return bytes[at] === LINE_FEED ? at : -1;
  }

  #open(bytes: Uint8Array): void {
    this.#bytes = bytes;
    this.#view = viewOf(bytes);
    this.#lastLineFeed = bytes.lastIndexOf(LINE_FEED);
    this.#lengths.fill(0);
  }

  /** Like all methods below, it returns the offset after what it has read, or −1. */
  #link(bytes: Uint8Array, start: number): number {
    const isNamed = bytes[start + 1] === P;
    let at = isNamed ? this.#process(bytes, start + 1) : start + 1;
    if (at < 0 || bytes[at] !== SPACE) return -1;
    this.witness = isNamed ? this.#number : undefined;
    // Add 1 to skip the space, and 1 because columns count from 1.
    this.column = at - start + 2;
    at = this.#readInputs(bytes, at + 1);
    return at < 0 ? -1 : this.#failures(bytes, at);
  }

  #readInputs(bytes: Uint8Array, start: number): number {
    const inputs = this.#inputs;
    const end = start + inputs.length;
    if (end > this.#lastLineFeed) return -1;
    let p = 0;
    while (p < inputs.length && bytes[start + p]! - ZERO === inputs[p]) p++;
    if (p === inputs.length) return end;
    const digits = inputs.map((_, q) => bytes[start + q]! - ZERO);
    if (digits.some((digit) => digit < 0 || digit > 9)) return -1;
    this.#inputs = digits;
    return end;
  }

  #failures(bytes: Uint8Array, start: number): number {
    const lineCrashes = this.#lineCrashes;
    let omissions: Omission[] | undefined;
    let count = 0;
    let at = start;
    while (bytes[at] === SPACE && bytes[at + 1] === P) {
      const markerAt = this.#process(bytes, at + 1);
      if (markerAt < 0 || count === lineCrashes.length) return -1;
      const process = this.#number;
      if (bytes[markerAt] === AT) {
        at = this.#crash(bytes, at, markerAt, process);
        lineCrashes[count++] = this.#crashes[process]!;
      } else {
        omissions ??= [];
        at = this.#omission(bytes, markerAt, process, omissions);
      }
      if (at < 0) return -1;
    }
    // An array that grows by `push` would take several times the memory.
    const crashes = new Array<Crash>(count);
    for (let i = 0; i < count; i++) crashes[i] = lineCrashes[i]!;
    const inputs = this.#inputs;
    this.execution = omissions ? { inputs, crashes, omissions } : { inputs, crashes };
    return at;
  }

  /** The crash begins with a space at `start`, and its `@` is at `markerAt`. */
  #crash(bytes: Uint8Array, start: number, markerAt: number, process: number): number {
    const length = this.#lengths[process]!;
    if (length > 0 && this.#repeats(bytes, this.#offsets[process]!, start, length))
      return start + length;
    const listAt = this.#readNumber(bytes, markerAt + 1);
    const round = this.#number;
    const end = listAt < 0 ? -1 : this.#readPeers(bytes, listAt, process, true);
    if (end < 0) return -1;
    this.#crashes[process] = { process, round, reaches: this.#peers };
    this.#offsets[process] = start;
    this.#lengths[process] = end - start;
    return end;
  }

  /** Whether the token at `start` is the one at `earlier`, whose `length` is at least 4. */
  #repeats(bytes: Uint8Array, earlier: number, start: number, length: number): boolean {
    const end = start + length;
    if (end > this.#lastLineFeed || (bytes[end] !== SPACE && bytes[end] !== LINE_FEED))
      return false;
    const view = this.#view;
    // Compare four or eight bytes at a time. The last block may overlap the one before it.
    if (length < 8)
      return (
        view.getInt32(earlier, true) === view.getInt32(start, true) &&
        view.getInt32(earlier + length - 4, true) === view.getInt32(end - 4, true)
      );
    // Eight bytes of ASCII text are neither zero nor NaN, so equal numbers mean equal bytes.
    for (let i = 0; i < length - 8; i += 8)
      if (view.getFloat64(earlier + i, true) !== view.getFloat64(start + i, true)) return false;
    return view.getFloat64(earlier + length - 8, true) === view.getFloat64(end - 8, true);
  }

  #omission(bytes: Uint8Array, markerAt: number, process: number, omissions: Omission[]): number {
    const kind = KINDS[bytes[markerAt]!];
    if (kind === undefined) return -1;
    const listAt = this.#readNumber(bytes, markerAt + 1);
    const round = this.#number;
    const end = listAt < 0 ? -1 : this.#readPeers(bytes, listAt, process, false);
    omissions.push({ process, round, kind, peers: this.#peers });
    return end;
  }

  /**
   * Reads whom a process reaches: `:p1,p2` (only these), `-p3` (all but these), `-` (all) or
   * nothing (none). Lists must be in increasing order. Sets `#peers` to the reached processes if
   * `wantsReached`, as for a crash, and otherwise to the missed ones, as for an omission.
   */
  #readPeers(bytes: Uint8Array, start: number, process: number, wantsReached: boolean): number {
    const separator = bytes[start];
    const named = this.#named;
    let count = 0;
    let at = start;
    if (separator === COLON || (separator === MINUS && bytes[at + 1] === P)) {
      do {
        at = this.#process(bytes, at + 1);
        const q = this.#number;
        if (at < 0 || q === process || (count > 0 && q <= named[count - 1]!)) return -1;
        named[count++] = q;
      } while (bytes[at] === COMMA);
    } else if (separator === MINUS) at++;
    const wantsListed = (separator !== MINUS) === wantsReached;
    this.#peers = wantsListed ? this.#listed(count) : this.#unlisted(count, process);
    return at;
  }

  #listed(count: number): readonly number[] {
    const peers = new Array<number>(count);
    for (let i = 0; i < count; i++) peers[i] = this.#named[i]!;
    return peers;
  }

  #unlisted(count: number, process: number): readonly number[] {
    const peers = new Array<number>(this.n - 1 - count);
    for (let q = 0, i = 0, length = 0; q < this.n; q++) {
      if (i < count && this.#named[i] === q) i++;
      else if (q !== process) peers[length++] = q;
    }
    return peers;
  }

  /** Reads `p3` into `#number`, counted from 0, if the model has that process. */
  #process(bytes: Uint8Array, start: number): number {
    if (bytes[start] !== P) return -1;
    const end = this.#readNumber(bytes, start + 1);
    const process = this.#number - this.first;
    this.#number = process;
    return process >= 0 && process < this.n ? end : -1;
  }

  /** Reads up to four digits into `#number`. Most numbers have one, so that case has no loop. */
  #readNumber(bytes: Uint8Array, start: number): number {
    const digit = bytes[start]! - ZERO;
    // `>>> 0` makes a negative number large, so one comparison checks both bounds.
    if (digit >>> 0 > 9) return -1;
    this.#number = digit;
    return (bytes[start + 1]! - ZERO) >>> 0 > 9 ? start + 1 : this.#moreDigits(bytes, start + 1);
  }

  #moreDigits(bytes: Uint8Array, start: number): number {
    for (let at = start; at <= start + 3; at++) {
      const digit = bytes[at]! - ZERO;
      if (digit >>> 0 > 9) return at;
      this.#number = 10 * this.#number + digit;
    }
    return -1;
  }

  /**
   * Skips a comment, and returns the end of its line. Returns −1 if the comment may not be valid
   * text, which the decoder then decides.
   */
  #endOfLine(bytes: Uint8Array, start: number): number {
    let at = this.#afterAscii(bytes, start);
    while (bytes[at] !== LINE_FEED) {
      const length = characterLength(bytes, at);
      if (length === 0) return -1;
      at = this.#afterAscii(bytes, at + length);
    }
    return at;
  }

  /** Skips ASCII other than NUL, tabs and line feeds, eight bytes at a time. */
  #afterAscii(bytes: Uint8Array, start: number): number {
    const view = this.#view;
    let at = start;
    for (const last = this.#lastLineFeed - 8; at <= last; at += 8) {
      const low = specialBytesIn(view.getInt32(at, true));
      const high = specialBytesIn(view.getInt32(at + 4, true));
      if ((low | high) !== 0) return low !== 0 ? at + firstOf(low) : at + 4 + firstOf(high);
    }
    while (specialBytesIn(0x20202000 | bytes[at]!) === 0) at++;
    return at;
  }
}

/**
 * Zero if all four bytes are ASCII above the line feed. Otherwise the lowest set bit marks the
 * first byte that is not.
 */
function specialBytesIn(word: number): number {
  // A byte up to the line feed, 0x0a, gets its top bit set when 0x0b is subtracted.
  return ((word - 0x0b0b0b0b) | word) & 0x80808080;
}

/** The length in bytes of a common character, such as α or ≈, and 0 for anything else. */
function characterLength(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!;
  const isContinued = (bytes[at + 1]! & 0xc0) === 0x80;
  if (first >= 0xc2 && first <= 0xdf) return isContinued ? 2 : 0;
  if (first >= 0xe1 && first <= 0xec)
    return isContinued && (bytes[at + 2]! & 0xc0) === 0x80 ? 3 : 0;
  return first > 0 && first < 0x80 ? 1 : 0;
}

/** The index of the byte with the lowest set bit. */
function firstOf(bits: number): number {
  return (31 - Math.clz32(bits & -bits)) >> 3;
}
