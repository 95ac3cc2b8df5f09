import type { Event, EventPosition, Message, Run } from '../../../model/events/run.js';
import { type Invalid, invalid, type Position } from '../../../support/input/diagnostic.js';
import type { TextLine } from '../../../support/input/lines.js';
import type { Normalizer, TextGrammar } from '../../../support/input/text-reader.js';
import { quote } from '../../../support/text/json.js';
import { mayHaveLookalikes } from '../../../support/text/lookalike.js';
import { type RecoveryCode, recoveryCode } from '../codes.js';
import type { RunFault } from '../run-fault.js';
import { MAX_EVENTS, MAX_PROCESSES, runTooLarge } from './limits.js';
import { type LinePrefix, prefixOf } from './process-name.js';
import { complete, type RunResult, rejectRun } from './result.js';
import { type EventToken, tokens } from './token.js';

interface Line {
  readonly text: string;
  readonly line: number;
  /** The offset of the events in the text. */
  readonly start: number;
}

type DraftMessage = { -readonly [Key in keyof Message]: Message[Key] };

/**
 * The text format for runs, with one line per process: `p0: [] a! b? [] c! x`. `a!` sends a, `a?`
 * receives it, `[]` is a checkpoint and `x` is a crash. If a message is never received, the send
 * names its destination (`a!p2`, or `a!-p2` if it is lost). A process may have a name:
 * `p0 bank: []`. If there is no line for p0, processes are numbered from 1. If all lines have only
 * names (`bank: []`), processes are numbered in the order of their lines.
 *
 * Call `line` for each line, and then `end` once. Until then, arrays are indexed by the file's
 * process numbers, and may have gaps.
 */
export class RunGrammar implements TextGrammar<RunResult> {
  readonly format = 'run';
  readonly isFirstLineOptional = true;
  readonly #lines: Line[] = [];
  /** The positions of each process's events on its line, computed lazily. */
  readonly #columns: number[][] = [];
  readonly #names: string[] = [];
  /** The number of the process with each name, as the file counts. */
  readonly #processes = new Map<string, number>();
  /** The receivers that are given by name. Their lines may come later. */
  readonly #receivers = new Map<number, string>();
  /** The start of the first line, which decides whether lines have numbers. */
  #firstPrefix: LinePrefix | undefined;
  readonly #events: Event[][] = [];
  #eventCount = 0;
  readonly #messages: DraftMessage[] = [];
  readonly #messageIndexes = new Map<string, number>();

  /**
   * `normalize` replaces look-alike characters. Names may contain any character, so a line that
   * already parses is left unchanged.
   */
  line(line: TextLine, normalize: Normalizer): Invalid | undefined {
    const isLiteral = !mayHaveLookalikes(line.text) || isReadable(line.text);
    return this.#addProcess((isLiteral ? undefined : normalize(line)) ?? line);
  }

  #addProcess({ text, indent, number: line }: TextLine): Invalid | undefined {
    const at = { line, column: indent + 1 };
    const prefix = prefixOf(text);
    if (prefix === undefined) return notAProcess(text.slice(indent), at);
    this.#firstPrefix ??= prefix;
    if ((prefix.number === undefined) !== (this.#firstPrefix.number === undefined))
      return partlyNumbered(prefix.number === undefined ? prefix : this.#firstPrefix, at);
    const { name } = prefix;
    const process = prefix.number ?? this.#processes.get(name) ?? this.#lines.length;
    const who = prefix.number === undefined ? name : `p${process}`;
    const reject = (code: RecoveryCode, message: string) =>
      invalid(recoveryCode(code), at, message);
    if (process >= MAX_PROCESSES)
      return reject('run.processes', `${who}: a run has at most ${MAX_PROCESSES} processes`);
    const earlier = this.#lines[process];
    if (earlier)
      return reject('run.process-twice', `${who} is already defined on line ${earlier.line}`);
    if (this.#processes.has(name))
      return reject('run.name-twice', `another process is already named ${quote(name)}`);
    this.#processes.set(name, process);
    this.#names[process] = name;
    this.#lines[process] = { text, line, start: prefix.length };
    return this.#readEvents(process);
  }

  end(end: Position): RunResult {
    // The number that the file gives its first process.
    const first = this.#lines[0] === undefined && this.#lines[1] !== undefined ? 1 : 0;
    const missing = this.#lines.findIndex((line, p) => !line && p >= first);
    if (missing >= 0) {
      const last = this.#lines.length - 1;
      const { text, line } = this.#lines[last]!;
      return invalid(
        recoveryCode('run.process-range'),
        { line, column: text.indexOf('p') + 1 },
        `p${last} is defined but p${missing} is not; number processes from 0 or 1 without gaps`,
      );
    }
    // An unknown name gets a number that is out of range, which `rejectRun` then reports.
    for (const [message, name] of this.#receivers)
      this.#messages[message]!.to = this.#processes.get(name) ?? MAX_PROCESSES + first;
    if (first === 1) this.#countFromZero();
    const run: Run = { events: this.#events, messages: this.#messages };
    const naming = this.#firstPrefix?.number === undefined ? this.#names : first;
    const error =
      rejectRun(run, (it) => this.#faultPosition(it) ?? end, naming) ??
      this.#missingReceiverError();
    const placeOf = (event: EventPosition): Position => this.#positionOf(event);
    const counting = first === 1 && {
      notes: ['there is no p0, so processes are numbered from 1'],
    };
    const numbering = typeof naming === 'number' && { first };
    return error ?? { ...complete(run, this.#names), placeOf, ...numbering, ...counting };
  }

  /** Renumbers p1 … pn from 0. A message to p0 then goes to a process that does not exist. */
  #countFromZero(): void {
    for (const all of [this.#lines, this.#names, this.#events]) all.shift();
    for (const message of this.#messages) {
      if (message.from > 0) message.from--;
      if (message.to >= 0) message.to = message.to === 0 ? MAX_PROCESSES : message.to - 1;
    }
  }

  #readEvents(process: number): Invalid | undefined {
    const { text, line, start } = this.#lines[process] as Line;
    const log: Event[] = [];
    this.#events[process] = log;
    for (const { token, column } of tokens(text, start)) {
      if (token === undefined) return notAnEvent(text.slice(column - 1), { line, column });
      if ('round' in token && token.round === 0)
        return invalid('format.syntax', { line, column }, 'rounds are numbered from 1');
      if (++this.#eventCount > MAX_EVENTS)
        return runTooLarge({ line, column }, MAX_EVENTS, 'events');
      log.push(
        'name' in token ? { kind: token.kind, message: this.#message(token, process) } : token,
      );
    }
    return undefined;
  }

  /**
   * Returns the index of an event's message, and records what the event says about it. A sender or
   * receiver that is not yet known is −1.
   */
  #message(token: Extract<EventToken, { name: string }>, process: number): number {
    const number = this.#messageIndexes.get(token.name) ?? this.#addMessage(token.name);
    const message = this.#messages[number] as DraftMessage;
    if (token.kind === 'receive' && message.to < 0) message.to = process;
    if (token.kind !== 'send' || message.from >= 0) return number;
    message.from = process;
    message.lost = token.lost;
    if (typeof token.to === 'string') this.#receivers.set(number, token.to);
    else if (token.to !== undefined) message.to = token.to;
    if (token.round !== undefined) message.round = token.round;
    return number;
  }

  /** A leading `*` marks a control message, such as a snapshot marker. */
  #addMessage(name: string): number {
    const isControl = name.startsWith('*');
    const message: DraftMessage = {
      from: -1,
      to: -1,
      lost: false,
      label: isControl ? name.slice(1) : name,
    };
    if (isControl) message.control = true;
    const number = this.#messages.push(message) - 1;
    this.#messageIndexes.set(name, number);
    return number;
  }

  #missingReceiverError(): Invalid | undefined {
    const number = this.#messages.findIndex((message) => message.to < 0);
    if (number < 0) return undefined;
    const name = [...this.#messageIndexes.keys()][number];
    return invalid(
      recoveryCode('run.no-receiver'),
      this.#messagePosition(number),
      `no process receives ${name}`,
      `name the receiver: ${name}!p1, or ${name}!-p1 if it is lost`,
    );
  }

  #faultPosition(fault: RunFault): Position | undefined {
    if (fault.code === 'run.empty') return undefined;
    if (fault.at !== 'message') return this.#positionOf(fault.at);
    const at = this.#messagePosition(fault.message);
    if (fault.code !== 'run.process-range') return at;
    const { from, lost } = this.#messages[fault.message]!;
    const { text } = this.#lines[from]!;
    // Point at the receiver, which follows `!` or `!-`. Columns count from 1.
    return { ...at, column: text.indexOf('!', at.column) + (lost ? 3 : 2) };
  }

  #messagePosition(message: number): Position {
    const process = this.#messages[message]!.from;
    const isSent = (event: Event) => event.kind === 'send' && event.message === message;
    return this.#positionOf({ process, index: this.#events[process]!.findIndex(isSent) });
  }

  /** Rescans the line, because positions are needed only for errors. */
  #positionOf({ process, index }: EventPosition): Position {
    const { text, line, start } = this.#lines[process] as Line;
    this.#columns[process] ??= Array.from(tokens(text, start), ({ column }) => column);
    return { line, column: this.#columns[process][index] ?? 1 };
  }
}

function isReadable(text: string): boolean {
  const prefix = prefixOf(text);
  if (prefix === undefined) return false;
  for (const { token } of tokens(text, prefix.length)) if (token === undefined) return false;
  return true;
}

function partlyNumbered({ name }: LinePrefix, at: Position): Invalid {
  return invalid(
    'format.syntax',
    at,
    `${quote(name)} has no process number, but other lines have one`,
    'number every process, as in "p0 bank:", or none; start a title with #',
  );
}

function notAProcess(text: string, at: Position): Invalid {
  const hint = 'write a line such as "p0: [] a! b? x" or "bank: [] a! b? x"';
  return invalid(
    'format.syntax',
    at,
    `expected a process and its events, found ${quote(text)}`,
    hint,
  );
}

function notAnEvent(text: string, at: Position): Invalid {
  const hint =
    'events are a! (send), a? (receive), [] (checkpoint), x (crash), =0 (initial state), ' +
    '(0) (decision), . (computation)';
  return invalid(
    'format.syntax',
    at,
    `expected ${/^\s/.test(text) ? 'an event' : 'a space or an event'}, ` + `found ${quote(text)}`,
    hint,
  );
}
