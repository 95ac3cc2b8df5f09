import { endOfMessage, NO_MESSAGE } from '../../../../model/notation/forgery-notation.js';
import { quote } from '../../../../support/text/json.js';
import type { ProblemParameters, Received } from '../../algorithm/algorithm.js';
import { readData, writeData } from '../../algorithm/data-text.js';

/*
 * The text of the line protocol for `--exec`, which docs/more/algorithm-scope.md specifies. The
 * program prints a greeting. It then answers each command with one turn, which ends with "end".
 */

export const PROTOCOL_VERSION = 1;

/** The program printed something that the protocol does not allow. */
export class ProtocolError extends Error {
  constructor(
    message: string,
    readonly hint: string,
  ) {
    super(message);
  }
}

/** The process that a program is asked to play. */
export interface PlayedProcess {
  readonly p: number;
  readonly n: number;
  readonly f: number;
  readonly input: number;
  /** Set if the program asked for it in its greeting. */
  readonly problem?: ProblemParameters | undefined;
}

export function resetCommand({ p, n, f, input, problem }: PlayedProcess): string {
  const before = problem ? `problem ${problem.agreement} ${problem.values}\n` : '';
  return `${before}reset ${p} ${n} ${f} ${input}\n`;
}

export function roundCommand(round: number, inbox: readonly Received<string>[]): string {
  const lines = inbox.map(({ from, message }) => `${from} ${message}\n`);
  return `round ${round} ${inbox.length}\n${lines.join('')}`;
}

/** A program's message in an execution: the line itself, in quotes if it could be misread. */
export const LINE_TEXT = {
  write(line: string): string {
    const isPlain = /^[ -~]+$/.test(line) && !/["'%]/.test(line) && line !== NO_MESSAGE;
    return isPlain && endOfMessage(line, 0) === line.length ? line : writeData(line);
  },
  read(text: string): string {
    const line = /^["']/.test(text) ? String(readData(text)) : text;
    // A final CR only becomes part of a CRLF.
    if (/\n|\r./s.test(line)) throw new SyntaxError('it contains a line break');
    return line;
  },
};

/**
 * A word that a program can list after the protocol version.
 * - `early`: processes may decide before the last round.
 * - `problem`: before a reset, it wants the k of k-set agreement and the number of input values.
 * - `byzantine`: it lists additional messages that a Byzantine process may send.
 */
export type GreetingOption = 'early' | 'problem' | 'byzantine';

/** @throws ProtocolError */
export function parseGreeting(line: string): readonly GreetingOption[] {
  const [, version, options = ''] =
    /^\s*sameview\s+(\d+)((?:\s+(?:early|problem|byzantine))*)\s*$/.exec(line) ?? [];
  if (Number(version) === PROTOCOL_VERSION)
    return (options.match(/\w+/g) ?? []) as GreetingOption[];
  const hint = `print "sameview ${PROTOCOL_VERSION}" first, and other output to standard error`;
  throw new ProtocolError(
    version === undefined
      ? `the program's first line is ${quoteStart(line)}, which is not the greeting`
      : `the program uses protocol version ${version}, which is not supported`,
    hint,
  );
}

/** What a program prints in answer to one command. */
export class ProgramTurn {
  /** The lines that were added, for comparing turns. */
  text = '';
  rounds: number | undefined;
  decision: number | undefined;
  state: string | undefined;
  /** The messages of the next round, by receiver. */
  readonly #messages = new Map<number | 'all', string>();
  /** Additional messages that this process may send if it is Byzantine. */
  readonly byzantine: { readonly round: number | 'all'; readonly message: string }[] = [];

  constructor(
    readonly n: number,
    readonly allowsByzantine = true,
  ) {}

  /** A message to one process takes precedence over a message to all. */
  messageTo(to: number): string | undefined {
    return this.#messages.get(to) ?? this.#messages.get('all');
  }

  /** Adds a line other than "end". @throws ProtocolError */
  add(line: string): void {
    const [word, rest] = splitWord(line);
    if (word === 'send') this.#send(...splitWord(rest));
    else if (word === 'byzantine') this.#addByzantine(...splitWord(rest));
    else if (word === 'state') this.state = requireOnce(word, this.state, rest);
    else if (word === 'rounds') this.rounds = requireOnce(word, this.rounds, numberIn(word, rest));
    else if (word === 'decide')
      this.decision = requireOnce(word, this.decision, numberIn(word, rest));
    else
      throw new ProtocolError(
        `the program printed ${quoteStart(line)}, which is not part of the protocol`,
        word.startsWith('end')
          ? 'print "end" on a line of its own, with a line break after it'
          : 'start each line with rounds, send, decide, state or end, and print other output to ' +
              'standard error',
      );
    this.text += `${line}\n`;
  }

  #addByzantine(round: string, message: string): void {
    if (!this.allowsByzantine)
      throw new ProtocolError(
        'the program printed an unexpected "byzantine" line',
        `greet with "sameview ${PROTOCOL_VERSION} byzantine", and print it only after "reset"`,
      );
    if (!/^(all|[1-9]\d*)$/.test(round))
      throw new ProtocolError(
        `the program printed ${quoteStart(round)} after "byzantine", which is not a round`,
        'write "byzantine ROUND MESSAGE" or "byzantine all MESSAGE"',
      );
    this.byzantine.push({ round: round === 'all' ? round : Number(round), message });
  }

  #send(receiver: string, message: string): void {
    const to = receiver === 'all' ? receiver : Number(receiver);
    if (to !== 'all' && !(/^\d+$/.test(receiver) && to < this.n))
      throw new ProtocolError(
        `the program sends to ${quoteStart(receiver)}, which is not a process`,
        `write "send all MESSAGE", or "send TO MESSAGE" with TO from 0 to ${this.n - 1}`,
      );
    this.#messages.set(to, requireOnce(`send ${to}`, this.#messages.get(to), message));
  }
}

/** The first word, and everything after the space that follows it. */
function splitWord(text: string): readonly [string, string] {
  const trimmed = text.trimStart();
  const end = trimmed.search(/[ \t]/);
  return end < 0 ? [trimmed, ''] : [trimmed.slice(0, end), trimmed.slice(end + 1)];
}

function requireOnce<T>(word: string, before: T | undefined, value: T): T {
  if (before === undefined) return value;
  throw new ProtocolError(
    `the program printed "${word}" twice in one turn`,
    'print it at most once, and finish each turn with "end"',
  );
}

function numberIn(word: string, text: string): number {
  if (/^\s*\d{1,15}\s*$/.test(text)) return Number(text);
  const none = word === 'decide' ? ', or leave the line out if there is no decision yet' : '';
  throw new ProtocolError(
    `the program printed ${quoteStart(text)} after "${word}", which is not a non-negative integer`,
    `write a line such as "${word} 1"${none}`,
  );
}

/** Quotes the start of a line for an error message. */
export function quoteStart(text: string): string {
  return quote(text.length > 60 ? `${text.slice(0, 60)}…` : text);
}
