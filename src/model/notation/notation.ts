import type { Crash, Execution, ExecutionFault, Omission } from '../../kernel/model/execution.js';
import { MAX_PROCESSES, type Path } from '../../kernel/model/model.js';
import { assertCall } from '../../support/input/wrong-call.js';
import { DEFAULT_NAMES, type Names, processName } from '../../support/text/names.js';
import { byzantineIn, type Forgery } from '../failures/adversary.js';
import {
  FAILURE_SIGN,
  OMISSION_KINDS,
  OMISSION_SIGNS,
  withFailures,
} from '../failures/omissions.js';
import { endOfMessage, FORGERY_SIGN, formatForgery, NO_MESSAGE } from './forgery-notation.js';

/** Text that is not an execution. `column` counts from 1. */
export type NotationFault =
  | { readonly kind: 'syntax'; readonly column: number; readonly expected: string }
  | { readonly kind: 'execution'; readonly column: number; readonly fault: ExecutionFault };

export type Notation =
  | {
      readonly kind: 'parsed';
      readonly execution: Execution;
      readonly columnOf: (path: Path) => number;
    }
  | { readonly kind: 'invalid'; readonly fault: NotationFault };

/**
 * Formats an execution as its inputs and its failures (docs/notation.md). In `0000
 * p0@1-p3`, p0 crashes in round 1 and reaches all but p3. `p0@1:p3` reaches only p3, and `p0@1`
 * reaches no process. In place of `@`, `!` marks a send omission, `?` a receive omission, `/`
 * messages that the network loses, and `*` forged messages.
 * @param maxFailures the maximum number of crashes, and of omissions, to write
 */
export function formatExecution(execution: Execution, maxFailures?: number): string {
  assertCall('formatExecution', execution?.inputs);
  return formatNumbered(execution, 0, maxFailures);
}

/** Like `formatExecution`, but numbers processes from `first`. Message text is left as it is. */
export function formatNumbered(execution: Execution, first: number, maxFailures?: number): string {
  return formatNamed(execution, first === 0 ? DEFAULT_NAMES : { first }, maxFailures);
}

/** The notation with the reader's process names. The inputs stay digits, one per process. */
export function formatNamed(
  { inputs, crashes, omissions = [] }: Execution,
  names: Names,
  maxFailures?: number,
): string {
  const n = inputs.length;
  const parts = [
    ...crashes
      .toSorted((a, b) => a.process - b.process)
      .slice(0, maxFailures)
      .map((crash) => formatCrash(crash, n, names)),
    ...omissions
      .toSorted(compareOmissions)
      .slice(0, maxFailures)
      .map((omission) => formatOmission(omission, n, names)),
  ];
  return [inputs.join(''), ...parts].join(' ');
}

export function formatCrash({ process, round, reaches }: Crash, n: number, names: Names): string {
  const listed = formatPeers(reaches, others(reaches, process, n), names);
  return `${processName(names, process)}@${round}${listed}`;
}

export function formatOmission(omission: Omission, n: number, names: Names): string {
  if ('forged' in omission) return formatForgery(omission as Forgery, n, names);
  const { process, round, kind, peers } = omission;
  const reached = others(peers, process, n);
  const listed = formatPeers(reached, peers, names);
  return `${processName(names, process)}${OMISSION_SIGNS[kind]}${round}${listed}`;
}

const FAILURE_MARKER = new RegExp(FAILURE_SIGN, 'y');

export function compareOmissions(a: Omission, b: Omission): number {
  return (
    a.process - b.process ||
    a.round - b.round ||
    (a.kind === b.kind ? 0 : a.kind === 'send' ? -1 : 1)
  );
}

/** Every process except `these` and `process`. */
export function others(these: readonly number[], process: number, n: number): readonly number[] {
  const without = new Set(these);
  const rest: number[] = [];
  for (let q = 0; q < n; q++) if (q !== process && !without.has(q)) rest.push(q);
  return rest;
}

/**
 * The shorter of the two notations for the processes that are reached (or heard). `-` wins ties.
 */
function formatPeers(reached: readonly number[], lost: readonly number[], names: Names): string {
  if (reached.length === 0) return '';
  const reach = `:${peerList(reached, DEFAULT_NAMES)}`;
  const but = `-${peerList(lost, DEFAULT_NAMES)}`;
  // Lengths are compared in the default names, so that other names never change the form.
  if (but.length <= reach.length)
    return names === DEFAULT_NAMES ? but : `-${peerList(lost, names)}`;
  return names === DEFAULT_NAMES ? reach : `:${peerList(reached, names)}`;
}

function peerList(peers: readonly number[], names: Names): string {
  return peers
    .toSorted((a, b) => a - b)
    .map((q) => processName(names, q))
    .join(',');
}

/**
 * Parses an execution. Processes and rounds are not checked against a model, except that "all but
 * p9" requires p9 to exist. If p9 is missing because there are fewer inputs than `processes`, the
 * inputs are blamed.
 * @param offset the number of columns before `text` in its line
 * @param first the number of the first process in the text
 */
export function parseExecution(text: string, offset = 0, processes?: number, first = 0): Notation {
  const zero = first === 0 ? -1 : text.search(/p0+\b/);
  if (zero >= 0)
    return {
      kind: 'invalid',
      fault: { kind: 'syntax', column: offset + zero + 1, expected: FROM_ONE },
    };
  return new Parser(text, offset, first, [], processes).execution();
}

/** Like `parseExecution`, but also reads forged messages. See `forgery-notation.ts`. */
export function parseByzantineExecution(text: string, offset = 0, first = 0): Notation {
  return new Parser(text, offset, first, [], undefined, true).execution();
}

export const FROM_ONE = 'p1 or higher (processes are numbered from 1 here)';
export const FROM_ONE_HINT = 'count the processes from p1, or stop numbering them from 1';

interface ParsedForgery extends Forgery {
  readonly peers: number[];
  readonly forged: Record<number, string>;
}

/**
 * Parses one execution, with a single call to `execution`. A private method returns a `Notation`
 * only to report an error, which callers detect with tests such as `'kind' in result`. A path
 * identifies an item of the execution, as in `['crashes', 0, 'round']`.
 */
class Parser {
  /** The index among the omissions for each Byzantine process and round. */
  readonly #forgeries = new Map<string, number>();
  #at = 0;
  /** The column of the longest prefix of `wanted` marked so far, and that prefix's length. */
  column: number;
  #matchedDepth = 0;

  /**
   * If `wanted` is given, the parser also finds the column of the item at that path, or of the
   * nearest enclosing item in the text.
   */
  constructor(
    readonly text: string,
    readonly offset: number,
    readonly first: number,
    readonly wanted: Path = [],
    readonly processes?: number,
    readonly readsForgeries = false,
  ) {
    this.column = offset + 1;
  }

  execution(): Notation {
    this.#mark('inputs');
    const digits = this.#take(/\d+/y) ?? '';
    if (digits === '') {
      const example = ''.padEnd(this.processes ?? 4, '0110');
      return this.#expected(`the inputs, one digit per process, as in "${example}"`);
    }
    if (digits.length > MAX_PROCESSES)
      return this.#invalid({
        code: 'execution.inputs-length',
        path: ['inputs'],
        found: digits.length,
      });
    const inputs = Array.from(digits, Number);
    for (const p of inputs.keys()) this.#markAt(this.#at - inputs.length + p, ['inputs', p]);
    const [crashes, omissions]: [Crash[], Omission[]] = [[], []];
    while (this.#take(/[ \t]+/y) !== undefined && this.#at < this.text.length) {
      const stop = this.#failure(inputs.length, crashes, omissions);
      if (stop) return stop;
    }
    if (this.#at < this.text.length) return this.#expected(`a space and ${this.#example}`);
    const execution = withFailures(inputs, crashes, omissions);
    return { kind: 'parsed', execution, columnOf: (path) => columnOf(this, path) };
  }

  get #example(): string {
    const crash = `a crash, as in "p${this.first}@1-${this.#lastProcess}"`;
    return this.readsForgeries ? 'a failure, as in "p1*1:p2=0"' : crash;
  }

  get #lastProcess(): string {
    return `p${(this.processes ?? this.text.search(/\D|$/)) - 1 + this.first}`;
  }

  /** Parses a crash or an omission. The character after the process determines which. */
  #failure(n: number, crashes: Crash[], omissions: Omission[]): Notation | undefined {
    const at = this.#at;
    const process = this.#process();
    if (process === undefined) return this.#expected(this.#example);
    if (this.readsForgeries && this.text[this.#at] === FORGERY_SIGN)
      return this.#forgery(process, n, at, omissions);
    const sign = this.#peek(FAILURE_MARKER);
    if (sign === undefined)
      return this.#expected(
        this.readsForgeries ? '"*" and a round' : '"@" and the round of the crash',
      );
    const path = sign === '@' ? ['crashes', crashes.length] : ['omissions', omissions.length];
    this.#markAt(at, path);
    this.#mark(...path, 'kind');
    this.#take(FAILURE_MARKER);
    this.#mark(...path, 'round');
    const digits = this.#take(/\d+/y);
    if (digits === undefined) return this.#expected('a round number');
    const round = Number(digits);
    const peers = this.#peers(sign === '@', process, n, [
      ...path,
      sign === '@' ? 'reaches' : 'peers',
    ]);
    if ('kind' in peers) return peers;
    const kind = OMISSION_KINDS.find((it) => OMISSION_SIGNS[it] === sign);
    if (kind === undefined) crashes.push({ process, round, reaches: peers });
    else omissions.push({ process, round, kind, peers });
    return undefined;
  }

  /**
   * Parses a Byzantine process's messages in one round, starting at the sign. They are added to
   * those that the text has already listed for that round. `p0*2:p1=0,p2=1` gives each receiver its
   * own message, `p0*2=1` gives all the same one, and `p0*` only marks p0 as Byzantine.
   */
  #forgery(process: number, n: number, start: number, omissions: Omission[]): Notation | undefined {
    const roundAt = ++this.#at;
    const digits = this.#take(/\d+/y);
    if (digits === undefined && this.#peek(/\S/y)) return this.#expected('a round number');
    const round = Number(digits ?? 1);
    const index = this.#forgeries.get(`${process} ${round}`) ?? omissions.length;
    this.#forgeries.set(`${process} ${round}`, index);
    const blank: ParsedForgery = { process, round, kind: 'send', peers: [], forged: {} };
    omissions[index] ??= blank;
    const path = ['omissions', index];
    this.#markAt(start, path);
    if (digits === undefined) return undefined;
    this.#markAt(roundAt, [...path, 'round']);
    const forgery = omissions[index] as ParsedForgery;
    if (!this.#take(/:/y)) return this.#forgedMessage(forgery, others([], process, n), path);
    do {
      const named = this.#named([...path, 'peers'], true, forgery.peers.length);
      const stop = 'kind' in named ? named : this.#forgedMessage(forgery, named, path);
      if (stop) return stop;
    } while (this.#comma());
    return undefined;
  }

  /** Parses `=` and the message that these receivers get. */
  #forgedMessage({ peers, forged }: ParsedForgery, receivers: readonly number[], path: Path) {
    const at = this.#at;
    const message = this.#message();
    if (typeof message !== 'string') return message;
    for (const to of receivers) {
      this.#markAt(at, [...path, 'peers', peers.length]);
      this.#markAt(at + 1, [...path, 'forged', to]);
      peers.push(to);
      if (message !== NO_MESSAGE) forged[to] = message;
    }
    return undefined;
  }

  #comma(): boolean {
    return this.#take(this.readsForgeries ? /, */y : /,/y) !== undefined;
  }

  #message(): string | Notation {
    if (this.#take(/=/y) === undefined)
      return this.#expected('"=" and a message, as in "p0*1:p1=0,p2=nothing"');
    const [start, end] = [this.#at, endOfMessage(this.text, this.#at)];
    if (end === undefined) return this.#expected('a message with matching brackets, or "nothing"');
    this.#at = end;
    return this.text.slice(start, end);
  }

  /**
   * Parses the reached processes: those after `:`, all but those after `-`, or none. For an
   * omission it returns the complement, whose messages are lost.
   */
  #peers(isCrash: boolean, process: number, n: number, path: Path): readonly number[] | Notation {
    this.#mark(...path);
    const sign = this.#take(/[:-]/y);
    const named = sign === undefined ? [] : this.#named(path, sign === ':');
    // A crash stores the reached processes, and an omission stores those listed after `-`.
    if ('kind' in named || (sign !== '-') === isCrash) return named;
    return this.#othersThan(named, process, n, path);
  }

  /** The list after `:` or `-`; after `-` it may be empty. Its paths count from `from`. */
  #named(path: Path, needsOne: boolean, from = 0): number[] | Notation {
    const named: number[] = [];
    do {
      this.#mark(...path, from + named.length);
      const q = this.#process();
      if (q !== undefined) named.push(q);
      else if (needsOne || named.length > 0)
        return this.#expected(`a process, as in "${this.#lastProcess}"`);
    } while (named.length > 0 && this.#comma());
    return named;
  }

  /** Model validation sees only the complement, so the listed processes must be checked here. */
  #othersThan(
    named: readonly number[],
    process: number,
    n: number,
    list: Path,
  ): readonly number[] | Notation {
    for (const [i, q] of named.entries()) {
      const path = [...list, i];
      if (q >= n && n !== (this.processes ?? n))
        return this.#invalid({ code: 'execution.inputs-length', path: ['inputs'], found: n });
      if (q >= n) return this.#invalid({ code: 'execution.process-range', path, found: q });
      if (q === process) return this.#invalid({ code: 'execution.reaches-itself', path, process });
      if (named.indexOf(q) < i)
        return this.#invalid({ code: 'execution.reached-twice', path, process, reached: q });
    }
    return others(named, process, n);
  }

  #process(): number | undefined {
    const name = this.#take(this.readsForgeries ? /p\d+/iy : /p\d+/y);
    return name === undefined ? undefined : Number(name.slice(1)) - this.first;
  }

  #take(pattern: RegExp): string | undefined {
    const found = this.#peek(pattern);
    if (found !== undefined) this.#at += found.length;
    return found;
  }

  #peek(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    return pattern.exec(this.text)?.[0];
  }

  /** Records that the item at this path starts at the current position. */
  #mark(...path: Path): void {
    this.#markAt(this.#at, path);
  }

  #markAt(at: number, path: Path): void {
    if (path.length <= this.#matchedDepth || path.some((key, i) => key !== this.wanted[i])) return;
    this.#matchedDepth = path.length;
    this.column = this.offset + at + 1;
  }

  #expected(expected: string): Notation {
    return {
      kind: 'invalid',
      fault: { kind: 'syntax', column: this.offset + this.#at + 1, expected },
    };
  }

  #invalid(fault: ExecutionFault): Notation {
    // A parser that `columnOf` started must not call it again, or it would recurse forever.
    const isHere = fault.path.length === 0 || this.wanted.length > 0;
    const column = isHere ? this.offset + this.#at + 1 : columnOf(this, fault.path);
    return { kind: 'invalid', fault: { kind: 'execution', column, fault } };
  }
}

/** Finds the column of an item by parsing again, since only errors need columns. */
function columnOf({ text, offset, first, readsForgeries }: Parser, path: Path): number {
  const parser = new Parser(text, offset, first, path, undefined, readsForgeries);
  parser.execution();
  return parser.column;
}

/** Maximum length of an execution in a message, and the minimum length of one failure. */
const [MAX_LENGTH, MIN_WORD_LENGTH] = [160, 4];

/** Formats an execution for a message, truncating it if it is very long. */
export function briefExecution(execution: Execution, first = 0): string {
  return truncatedNotation(execution, { first });
}

/** Formats an execution for a sentence. Only forged messages, which can be huge, are truncated. */
export function quotedNamed(execution: Execution, names: Names): string {
  const format = byzantineIn(execution).size > 0 ? truncatedNotation : formatNamed;
  return format(execution, names);
}

/** Like `quotedNamed`, in the default names. */
export function quotedExecution(execution: Execution): string {
  return quotedNamed(execution, DEFAULT_NAMES);
}

/** Like `briefExecution`, in the reader's names. */
export function truncatedNotation(execution: Execution, names: Names): string {
  return truncated(formatNamed(execution, names, MAX_LENGTH / MIN_WORD_LENGTH));
}

/** A verdict abbreviates counts and equal inputs that have more digits than this. */
export const VERDICT_DIGITS = 20;

/** Like `briefExecution`, but writes many equal inputs as `all-0` or `all-1`. */
export function verdictExecution(execution: Execution, first = 0): string {
  const text = formatNamed(execution, { first }, MAX_LENGTH / MIN_WORD_LENGTH);
  const isLong = execution.inputs.length > VERDICT_DIGITS;
  return truncated(isLong ? text.replace(/^(\d)\1+(?= |$)/, 'all-$1') : text);
}

function truncated(text: string): string {
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}
