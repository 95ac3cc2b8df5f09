import type { Crash, Execution, Value } from '../../../kernel/model/execution.js';
import {
  CRASHES,
  INPUTS,
  type Literal,
  NAME,
  PROCESS,
  REACHES,
  ROUND,
  viewOf,
  WITNESS,
} from '../literals.js';

const NONE: Uint8Array = new Uint8Array(0);
const [SPACE, BACKSLASH, QUOTE, COMMA, CLOSE_ARRAY, CLOSE_OBJECT] = [
  0x20, 0x5c, 0x22, 0x2c, 0x5d, 0x7d,
];

/** Inputs or a crash that was read earlier, from the offsets `from` to `to` (at least 8 bytes). */
interface CachedPart<T> {
  readonly from: number;
  /** Where a crash's receiver list starts. It is unused for inputs. */
  readonly list: number;
  readonly to: number;
  readonly part: T;
}

/**
 * A fast path for JSON executions formatted exactly as the writer formats them, with the same key
 * order and no spaces. The JSON parser handles everything else. If a part has the same text as its
 * predecessor in the same buffer, the same object is reused.
 *
 *     {"inputs":"011","crashes":[{"process":0,"round":1,"reaches":[2]}],"witness":2}
 *
 * Each `#read` method returns the offset after what it has read, or −1 on a mismatch. `#after` and
 * `#readNumber` pass a −1 on, so they can be chained without checks in between.
 */
export class ExecutionScanner {
  execution: Execution = { inputs: [], crashes: [] };
  witness: number | undefined;
  hasName = false;
  #number = 0;
  #bytes: Uint8Array = NONE;
  #view: DataView = viewOf(NONE);
  #length = 0;
  #inputs: CachedPart<readonly Value[]> | undefined;
  /** Each process's most recent crash. */
  #crashes: (CachedPart<Crash> | undefined)[] = [];

  /** Forgets the bytes seen so far, because the buffer may have been reused. */
  forget(): void {
    this.#open(NONE);
  }

  /**
   * Scans the execution at `start` into `execution` and `witness`, and returns its end. Returns −1
   * if it is formatted differently.
   */
  scan(bytes: Uint8Array, start: number): number {
    if (bytes !== this.#bytes) this.#open(bytes);
    let at = this.#readInputs(start);
    const crashes: Crash[] = [];
    const list = this.#after(at, CRASHES);
    if (list > 0) at = this.#readCrashes(list, crashes);
    this.witness = undefined;
    const witness = this.#after(at, WITNESS);
    if (witness > 0) {
      at = this.#readNumber(witness);
      this.witness = this.#number;
    }
    const name = this.#after(at, NAME);
    this.hasName = name > 0;
    if (name > 0) at = this.#skipName(name);
    if (at < 0 || this.#byte(at) !== CLOSE_OBJECT) return -1;
    this.execution = { inputs: this.#inputs!.part, crashes };
    return at + 1;
  }

  #open(bytes: Uint8Array): void {
    this.#bytes = bytes;
    this.#view = viewOf(bytes);
    this.#length = bytes.length;
    this.#inputs = undefined;
    this.#crashes = [];
  }

  #readInputs(start: number): number {
    const cached = this.#inputs;
    if (cached && this.#commonLength(cached, start) === cached.to - cached.from)
      return start + cached.to - cached.from;
    let at = this.#after(start, INPUTS);
    if (at < 0) return -1;
    const part: Value[] = [];
    for (let digit = this.#byte(at) - 48; digit >= 0 && digit <= 9; digit = this.#byte(++at) - 48)
      part.push(digit);
    if (this.#byte(at) !== QUOTE) return -1;
    this.#inputs = { from: start, list: start, to: at + 1, part };
    return at + 1;
  }

  /** Reads the crashes and the closing bracket. */
  #readCrashes(start: number, crashes: Crash[]): number {
    let at = start;
    if (this.#byte(at) === CLOSE_ARRAY) return at + 1;
    for (;;) {
      at = this.#readCrash(at, crashes);
      if (at < 0) return -1;
      if (this.#byte(at) === CLOSE_ARRAY) return at + 1;
      if (this.#byte(at) !== COMMA) return -1;
      at++;
    }
  }

  #readCrash(start: number, crashes: Crash[]): number {
    // Read the process number first, to find its cached crash. The key before it is checked below.
    const afterProcess = this.#readNumber(start + PROCESS.length);
    if (afterProcess < 0) return -1;
    const process = this.#number;
    const cached = this.#crashes[process];
    if (cached !== undefined) {
      const matched = this.#commonLength(cached, start);
      if (matched === cached.to - cached.from) {
        crashes.push(cached.part);
        return start + matched;
      }
      // If the text matches up to the receiver list, the round is the same too.
      const prefixLength = cached.list - cached.from;
      if (matched >= prefixLength)
        return this.#readReaches(start, start + prefixLength, process, cached.part.round, crashes);
    }
    if (this.#after(start, PROCESS) < 0) return -1;
    const at = this.#readNumber(this.#after(afterProcess, ROUND));
    return this.#readReaches(start, this.#after(at, REACHES), process, this.#number, crashes);
  }

  /** Reads the rest of the crash that begins at `start`; its list of receivers begins at `list`. */
  #readReaches(
    start: number,
    list: number,
    process: number,
    round: number,
    crashes: Crash[],
  ): number {
    if (list < 0) return -1;
    const reaches: number[] = [];
    const at = this.#byte(list) === CLOSE_ARRAY ? list + 1 : this.#readList(list, reaches);
    if (at < 0 || this.#byte(at) !== CLOSE_OBJECT) return -1;
    const part = { process, round, reaches };
    crashes.push(part);
    this.#crashes[process] = { from: start, list, to: at + 1, part };
    return at + 1;
  }

  #readList(start: number, into: number[]): number {
    let at = this.#readNumber(start);
    while (at > 0 && this.#byte(at) === COMMA) {
      into.push(this.#number);
      at = this.#readNumber(at + 1);
    }
    if (at < 0 || this.#byte(at) !== CLOSE_ARRAY) return -1;
    into.push(this.#number);
    return at + 1;
  }

  /** Reads a non-negative integer below 10000 into `#number`, and returns its end. */
  #readNumber(start: number): number {
    if (start < 0) return -1;
    let at = start;
    let value = 0;
    for (let digit = this.#byte(at) - 48; digit >= 0 && digit <= 9; digit = this.#byte(++at) - 48)
      value = value * 10 + digit;
    const length = at - start;
    // 48 is the digit 0, and JSON forbids leading zeros.
    if (length < 1 || length > 4 || (length > 1 && this.#byte(start) === 48)) return -1;
    this.#number = value;
    return at;
  }

  /** The position after the closing quote of a string of Latin or Greek letters without escapes. */
  #skipName(start: number): number {
    if (this.#byte(start) !== QUOTE) return -1;
    let at = start + 1;
    for (let length = 1; length > 0; at += length) length = this.#letterAt(at);
    return this.#byte(at) === QUOTE ? at + 1 : -1;
  }

  /** The length of an unescaped UTF-8 character, or 0 if it is longer than two bytes. */
  #letterAt(at: number): number {
    const byte = this.#byte(at);
    if (byte < 0x80) return byte >= SPACE && byte !== QUOTE && byte !== BACKSLASH ? 1 : 0;
    return byte >= 0xc2 && byte < 0xe0 && (this.#byte(at + 1) & 0xc0) === 0x80 ? 2 : 0;
  }

  /** A byte, or NUL past the end. No execution contains a NUL. */
  #byte(at: number): number {
    return at < this.#length ? this.#bytes[at]! : 0;
  }

  /**
   * The end of the literal if it occurs at `start`, or −1. Literals have 8 to 16 bytes; see
   * `#commonLength`.
   */
  #after(start: number, { view, length }: Literal): number {
    const end = start + length;
    if (start < 0 || end > this.#length) return -1;
    const isMatch =
      this.#view.getFloat64(start, true) === view.getFloat64(0, true) &&
      this.#view.getFloat64(end - 8, true) === view.getFloat64(length - 8, true);
    return isMatch ? end : -1;
  }

  /**
   * The number of bytes, rounded down, that a known part and the bytes at `start` have in common.
   * It compares eight at a time, as floating-point numbers. Printable ASCII is neither zero nor
   * NaN, so equal numbers are equal bytes.
   */
  #commonLength({ from, to }: CachedPart<unknown>, start: number): number {
    const view = this.#view;
    const last = to - from - 8;
    if (start + last + 8 > this.#length) return 0;
    let i = 0;
    for (; i < last; i += 8)
      if (view.getFloat64(from + i, true) !== view.getFloat64(start + i, true)) return i;
    return view.getFloat64(to - 8, true) === view.getFloat64(start + last, true) ? last + 8 : i;
  }
}
