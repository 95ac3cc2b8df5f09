import { createRequire } from 'node:module';
import {
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  Worker,
} from 'node:worker_threads';
import { killGroup } from '../node/kill-processes.js';

/** How to start a child process. */
export interface ProgramLaunch {
  readonly command: string;
  readonly args: readonly string[];
  readonly cwd: string;
  readonly shell?: boolean;
  readonly env?: NodeJS.ProcessEnv;
  /** Matches the end of output that only reports progress, and so need not be passed on at once. */
  readonly progress?: RegExp;
  /** Whether invalid UTF-8 ends the output. By default it is replaced. */
  readonly isStrict?: boolean;
}

/** How a program ended. `error` is set if it could not be started. */
export interface ProgramExit {
  readonly code?: number | null;
  readonly signal?: string | null;
  readonly error?: string;
}

export interface RelayInput {
  readonly launch: ProgramLaunch;
  readonly port: MessagePort;
  /** Counts the relay's messages, so that the reader can sleep until the next one. */
  readonly posted: Int32Array;
  /** The number of characters of output that the reader has not taken yet. */
  readonly unread: Int32Array;
  /** The id of the process while it runs, or else 0. */
  readonly pid: Int32Array;
}

export type RelayCommand = string | { readonly stop: 'input' | 'process' };

export interface RelayMessage {
  readonly stdout?: string;
  /** Set if the output after this is not valid UTF-8. */
  readonly isInvalid?: boolean;
  readonly stderr?: string;
  readonly exit?: ProgramExit;
}

/** Why there is no next line. */
export type NoLineReason = 'timeout' | 'exit' | 'too-long' | 'not-utf-8';

const RELAY = createRequire(import.meta.url).resolve('#program-relay');
/** Maximum number of characters in a line. */
export const MAX_PROGRAM_LINE_LENGTH = 1 << 24;
const WAKE_EVERY_MS = 50;

const cleanupRegistry = new FinalizationRegistry<MessagePort>((port) =>
  port.postMessage({ stop: 'process' } satisfies RelayCommand),
);

/** Starting a thread takes about as long as starting Python, so all programs share one relay. */
let relay: Worker | undefined;

function startRelay(): Worker {
  const worker = new Worker(RELAY, { execArgv: [] }).on('exit', () => {
    relay = undefined;
  });
  worker.unref();
  return worker;
}

/**
 * A child process with blocking, line-based input and output. The searches are synchronous, but
 * Node has no portable way to block on a pipe. So a second thread owns the process (`relay.ts`),
 * and this thread sleeps on shared memory.
 */
export class Program {
  readonly #port: MessagePort;
  readonly #posted = new Int32Array(new SharedArrayBuffer(4));
  readonly #unread = new Int32Array(new SharedArrayBuffer(4));
  readonly #pid = new Int32Array(new SharedArrayBuffer(4));
  #lines: readonly string[] = [];
  #next = 0;
  #isInvalid = false;
  /** Output after the last line break. */
  unfinished = '';
  exit: ProgramExit | undefined;
  /** Receives the program's standard error. */
  onStderr: (text: string) => void = () => undefined;

  /** @param keepAlive is called regularly during a long wait */
  constructor(
    launch: ProgramLaunch,
    readonly keepAlive?: () => void,
  ) {
    const { port1, port2: port } = new MessageChannel();
    const input: RelayInput = {
      // The relay has a copy of the environment, which may be out of date.
      launch: { ...launch, env: launch.env ?? { ...process.env } },
      port,
      posted: this.#posted,
      unread: this.#unread,
      pid: this.#pid,
    };
    relay ??= startRelay();
    relay.postMessage(input, [port]);
    this.#port = port1;
    cleanupRegistry.register(this, port1);
  }

  write(text: string): void {
    this.#port.postMessage(text);
  }

  /** `input` only closes the program's standard input, and `process` kills the program. */
  stop(stop: 'input' | 'process'): void {
    // Node may exit before the relay gets the order.
    if (stop === 'process') killProgram(this.#pid);
    this.#port.postMessage({ stop } satisfies RelayCommand);
  }

  /**
   * The next line of output, without its line break.
   * @param hasTimedOut from `timeLimit`
   */
  read(hasTimedOut: () => boolean): { readonly line: string } | NoLineReason {
    while (this.#next === this.#lines.length) {
      if (this.unfinished.length > MAX_PROGRAM_LINE_LENGTH) return 'too-long';
      if (this.#isInvalid) return 'not-utf-8';
      if (this.exit) return 'exit';
      if (hasTimedOut()) return 'timeout';
      this.#receive();
    }
    return { line: this.#lines[this.#next++]!.replace(/\r$/, '') };
  }

  #receive(): void {
    // Read the counter first, so that the wait ends at once if a message is posted in between.
    const seen = Atomics.load(this.#posted, 0);
    const message: RelayMessage | undefined = receiveMessageOnPort(this.#port)?.message;
    if (message === undefined) {
      if (Atomics.wait(this.#posted, 0, seen, WAKE_EVERY_MS) === 'timed-out') this.keepAlive?.();
    } else if (message.stdout !== undefined) {
      const lines = message.stdout.split('\n');
      lines[0] = this.unfinished + lines[0];
      this.unfinished = lines.pop()!;
      [this.#lines, this.#next] = [lines, 0];
      this.#isInvalid ||= message.isInvalid === true;
      Atomics.sub(this.#unread, 0, message.stdout.length);
    } else if (message.stderr !== undefined) {
      this.keepAlive?.();
      this.onStderr(message.stderr);
    } else this.exit = message.exit;
  }
}

/** Kills the process in `RelayInput.pid` and its descendants, at most once. */
export function killProgram(pid: Int32Array): void {
  const leader = Atomics.exchange(pid, 0, 0);
  if (leader !== 0) killGroup(leader);
}

/** Rewrites `./mine` as `.\mine` in command position, where cmd.exe reads a slash as an option. */
export function toCmdSyntax(command: string): string {
  return command.replace(/"[^"]*"|(?<=(?:^|[&|])\s*)[\w.-]+\/[^\s&|"]*/g, (word) =>
    word.startsWith('"') ? word : word.replaceAll('/', '\\'),
  );
}

/** Describes an exit, as in "exited with code 1". */
export function exitText({ code, signal, error }: ProgramExit): string {
  if (error !== undefined) return `could not be started (${error})`;
  return signal ? `was killed by ${signal}` : `exited with code ${code}`;
}
