import { safeSnippet } from '../../algorithm/describe.js';
import { AlgorithmFaultError, type ProgramFault } from '../../algorithm/fault.js';
import { timeLimit } from '../stopwatch.js';
import { isMissingCommand } from './missing-command.js';
import type { ExternalOptions } from './options.js';
import {
  exitText,
  MAX_PROGRAM_LINE_LENGTH,
  type NoLineReason,
  Program,
  type ProgramExit,
} from './program.js';
import {
  type GreetingOption,
  PROTOCOL_VERSION,
  ProgramTurn,
  ProtocolError,
  parseGreeting,
} from './protocol.js';

/** Maximum number of exchanged lines that an error shows. */
const MAX_SHOWN_LINES = 20;
/** How long a late program gets to answer after all, before and after its input is closed. */
const FLUSH_MS = 1000;
/** Maximum number of blank lines in a row. */
const MAX_BLANK = 10_000;

/**
 * A running `--exec` program that speaks the line protocol of `protocol.ts`. It prints a greeting,
 * and then answers each command with a turn: the lines up to "end". Any error stops it for good.
 *
 * Call `write` with one or more commands, and then `readTurn` for each of them in order. A command
 * either resets the program to play a new process, or delivers the messages of a round.
 */
export class ExecSession {
  readonly #program: Program;
  readonly #isMissing: (code: number) => boolean;
  /** The commands (>) and lines of output (<) since the last reset, and those of the one before. */
  #transcript: string[] = [];
  #previousTranscript: readonly string[] = [];
  #hasTimedOut = (): boolean => true;
  #greeting: readonly GreetingOption[] | undefined;
  #fatal: AlgorithmFaultError | undefined;
  /** The number of calls of `write`. */
  writes = 0;

  constructor(
    command: string,
    directory: string,
    readonly options: ExternalOptions,
  ) {
    this.#program = new Program(
      { command, args: [], cwd: directory, shell: true, isStrict: true },
      options.keepAlive,
    );
    const { platform, env } = process;
    this.#isMissing = (code) => isMissingCommand(command, code, { cwd: directory, platform, env });
    this.#program.onStderr = (text) => process.stderr.write(text);
  }

  /** Whether the program's greeting has this option. Known after the first turn. */
  declares(option: GreetingOption): boolean {
    return this.#greeting?.includes(option) === true;
  }

  /** Sends several commands at once, which saves a round trip for each. */
  write(commands: string): void {
    if (this.#fatal) throw this.#fatal;
    this.writes++;
    this.#program.write(commands);
  }

  /**
   * Reads the answer to a command that has been written.
   * @throws AlgorithmFaultError
   */
  readTurn(command: string, n: number): ProgramTurn {
    this.#hasTimedOut = timeLimit(this.options.timeout);
    const isReset = !command.startsWith('round');
    try {
      if (this.#greeting === undefined) this.#greeting = parseGreeting(this.#readLine(command));
      else if (isReset) [this.#previousTranscript, this.#transcript] = [this.#transcript, []];
      this.#transcript.push(`>${command}`);
      const turn = new ProgramTurn(n, isReset && this.declares('byzantine'));
      for (let line = this.#readLine(); line.trim() !== 'end'; line = this.#readLine())
        turn.add(line);
      return turn;
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      throw this.fail({ code: 'algorithm.protocol', reason: error.message, hint: error.hint });
    }
  }

  /** Stops the program. A fault without details gets the last exchanged lines. */
  fail(fault: ProgramFault & { readonly details?: readonly string[] }): AlgorithmFaultError {
    this.#program.stop('process');
    // An unanswered reset says little without the lines that came before it.
    const context = this.#transcript.length === 1 ? this.#previousTranscript : [];
    const lines = [...context, ...this.#transcript].flatMap((it) =>
      it
        .slice(1)
        .trimEnd()
        .split('\n')
        .map((line) => `  ${it[0]} ${safeSnippet(() => line, 200)}`),
    );
    if (lines.length > MAX_SHOWN_LINES) lines.splice(1, lines.length - MAX_SHOWN_LINES + 1, '  …');
    const heading = 'Last lines exchanged (> to the program, < from the program):';
    this.#fatal = new AlgorithmFaultError({ details: [heading, ...lines], ...fault });
    return this.#fatal;
  }

  /**
   * The next line that is not blank.
   * @param unanswered a command that is not yet listed as exchanged
   */
  #readLine(unanswered?: string): string {
    for (let blank = 0; blank < MAX_BLANK; blank++) {
      const read = this.#program.read(this.#hasTimedOut);
      if (typeof read === 'string') {
        if (unanswered !== undefined) this.#transcript.push(`>${unanswered}`);
        throw this.#noOutputError(read);
      }
      if (read.line.trim() === '') continue;
      this.#transcript.push(`<${read.line}`);
      return read.line;
    }
    throw new ProtocolError(
      `the program printed ${MAX_BLANK} blank lines in a row`,
      'check for an infinite loop, and stop when the input ends',
    );
  }

  /**
   * Finds the most likely reason why no line arrived: unreadable output, an exit or a timeout.
   * After a timeout it waits a little longer, to tell a slow program from one that does not flush.
   */
  #noOutputError(why: NoLineReason): ProtocolError {
    const { exit, unfinished } = this.#program;
    if (why === 'not-utf-8')
      return new ProtocolError(
        'the program printed bytes that are not valid UTF-8',
        'print messages and states as text, for example binary data in hexadecimal',
      );
    if (why === 'too-long')
      return new ProtocolError(
        `the program printed a line of more than ${MAX_PROGRAM_LINE_LENGTH} characters`,
        'end each line with a line break',
      );
    if (unfinished !== '') this.#transcript.push(`<${unfinished}`);
    const hasGreeted = this.#greeting !== undefined;
    if (exit && !hasGreeted && this.#isMissing(exit.code ?? 0))
      return new ProtocolError(
        'the shell could not find or start the command',
        'give the full command that runs your program, ' +
          'such as "java FloodSet.java" or "./floodset"',
      );
    if (exit) return exitError(exit, hasGreeted);
    const timeLimitText = `within ${this.options.timeout / 1000} s`;
    if (unfinished !== '')
      return new ProtocolError(
        `the program did not finish its last line ${timeLimitText}`,
        'end each line with a line break, then flush standard output',
      );
    if (this.#finishesTurn())
      return new ProtocolError(
        `the program answered, but not ${timeLimitText}`,
        'raise --timeout, which includes the time to start the program',
      );
    // Output that only appears after the end of the input was probably stuck in a buffer.
    this.#program.stop('input');
    if (this.#finishesTurn())
      return new ProtocolError(
        `the program did not answer ${timeLimitText}, and probably forgot to flush its output`,
        'flush after "end", for example with fflush(stdout) or System.out.flush(); ' +
          'if it does, raise --timeout',
      );
    if (this.#greeting === undefined)
      return new ProtocolError(
        `the program printed nothing ${timeLimitText}`,
        `print "sameview ${PROTOCOL_VERSION}" first, or raise --timeout if it starts slowly`,
      );
    return new ProtocolError(
      `the program did not finish its turn ${timeLimitText}`,
      'print "end" and flush after each command, use only one input reader (such as a Scanner), ' +
        'and check for an infinite loop',
    );
  }

  /** Whether the program prints "end" after a short wait. */
  #finishesTurn(): boolean {
    const hasTimedOut = timeLimit(FLUSH_MS);
    for (;;) {
      const read = this.#program.read(hasTimedOut);
      if (typeof read === 'string') return false;
      if (read.line.trim() === 'end') return true;
    }
  }
}

function exitError(exit: ProgramExit, hasGreeted: boolean): ProtocolError {
  const how = exitText(exit);
  if (!hasGreeted)
    return new ProtocolError(
      `the program ${how} before it printed "sameview ${PROTOCOL_VERSION}"`,
      'fix any errors above, and check that the command runs in your shell',
    );
  return new ProtocolError(
    `the program ${how} before it finished its turn`,
    exit.code === 0
      ? 'keep reading commands until the input ends, because one program plays many processes'
      : 'to reproduce the crash, run your program and type the commands marked > below',
  );
}
