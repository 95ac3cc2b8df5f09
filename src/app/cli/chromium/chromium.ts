import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtemp, readlink, rm, rmdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve as resolvePath } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import { reasonOf, unwritable } from '../../../commands/framework/host/files.js';
import { visible } from '../../../support/text/escape.js';
import { killGroup } from '../interrupts.js';
import type { ProcessState } from '../io.js';
import { findBrowsers } from './find-browser.js';

/** Without these, Chromium asks the network for updates and the like. */
const ARGUMENTS = [
  '--headless',
  '--remote-debugging-pipe',
  '--disable-gpu',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** How many characters to keep from the end of a browser's error output. */
const MAX_ERROR_OUTPUT = 600;

/** Chromium is running, but could not carry out a command. */
export class ChromiumRefusal extends Error {}

/** A Chromium page, driven through the two pipes of its DevTools protocol. */
export class ChromiumPage {
  readonly #process: ChildProcess;
  readonly #pendingCalls = new Map<number, (answer: CdpResponse) => void>();
  readonly #ended: Promise<never>;
  #session: string | undefined;
  #lastId = 0;
  #partialMessage = '';
  #errorOutput = '';

  private constructor(path: string, profile: string, signal: AbortSignal, isSandboxed: boolean) {
    const options = [`--user-data-dir=${profile}`, ...(isSandboxed ? [] : ['--no-sandbox'])];
    this.#process = spawn(resolvePath(path), [...ARGUMENTS, ...options, 'about:blank'], {
      stdio: ['ignore', 'ignore', 'pipe', 'pipe', 'pipe'],
      // Chromium keeps its settings and temporary files in the profile, which we remove. TMPDIR is
      // relative because it holds a socket, whose path is limited to about 100 bytes.
      cwd: profile,
      env: { HOME: profile, ...process.env, TMPDIR: '.' },
      detached: process.platform !== 'win32',
    });
    this.#ended = new Promise((_, reject) => {
      const fail = (output: string): void => reject(browserFailure(path, output));
      this.#process.on('error', (error) => fail(reasonOf(error)));
      // The last output can arrive after 'exit', and 'close' waits for the browser's children.
      this.#process.on('exit', () => setTimeout(() => fail(this.#errorOutput), 200).unref());
      this.#process.on('close', () => fail(this.#errorOutput));
      const abort = (): void => reject(signal.reason);
      signal.addEventListener('abort', abort);
      this.#process.on('exit', () => signal.removeEventListener('abort', abort));
    });
    this.#ended.catch(() => undefined);
    this.#process.stderr!.setEncoding('utf8').on('data', (chunk: string) => {
      this.#errorOutput = (this.#errorOutput + chunk).slice(-MAX_ERROR_OUTPUT);
    });
    (this.#process.stdio[3] as Writable).on('error', () => undefined);
    (this.#process.stdio[4] as Readable)
      .setEncoding('utf8')
      .on('error', () => undefined)
      .on('data', (chunk: string) => this.#onData(chunk));
  }

  /** Opens a page, gives it to `use`, and closes the browser whatever happens. */
  static async with<T>(io: ProcessState, use: (page: ChromiumPage) => Promise<T>): Promise<T> {
    const paths = findBrowsers(io.env);
    return withTemporaryFolder(io, async (profile) => {
      const page = await ChromiumPage.#openFirst(paths, profile, io.signal);
      try {
        return await use(page);
      } finally {
        await page.#close();
        await removeSocket(profile);
      }
    });
  }

  /** Opens the first browser that starts. @throws CommandError of the first one, if none does */
  static async #openFirst(
    paths: readonly string[],
    profile: string,
    signal: AbortSignal,
  ): Promise<ChromiumPage> {
    let failure: CommandError | undefined;
    for (const path of paths) {
      try {
        return await ChromiumPage.#open(path, profile, signal);
      } catch (error) {
        if (!(error instanceof CommandError) || signal.aborted) throw error;
        failure ??= error;
      }
    }
    throw failure;
  }

  /** Uses the sandbox if possible. It is unavailable to root and in some containers. */
  static async #open(path: string, profile: string, signal: AbortSignal): Promise<ChromiumPage> {
    for (let isSandboxed = process.getuid?.() !== 0; ; isSandboxed = false) {
      const page = new ChromiumPage(path, profile, signal, isSandboxed);
      try {
        await page.#attach();
        return page;
      } catch (error) {
        await page.#close();
        await removeSocket(profile);
        if (!isSandboxed || signal.aborted) throw error;
      }
    }
  }

  /** Sends a DevTools protocol command, and waits for its result. */
  async call(method: string, params: object = {}): Promise<Readonly<Record<string, unknown>>> {
    const id = ++this.#lastId;
    const answered = new Promise<CdpResponse>((resolve) => this.#pendingCalls.set(id, resolve));
    const session = this.#session === undefined ? {} : { sessionId: this.#session };
    const message = JSON.stringify({ id, method, params, ...session });
    (this.#process.stdio[3] as Writable).write(`${message}\0`);
    const { result, error } = await Promise.race([answered, this.#ended]);
    if (error !== undefined) throw new ChromiumRefusal(`${method}: ${error.message}`);
    return result ?? {};
  }

  async #attach(): Promise<void> {
    const { targetId } = await this.call('Target.createTarget', { url: 'about:blank' });
    const { sessionId } = await this.call('Target.attachToTarget', { targetId, flatten: true });
    this.#session = String(sessionId);
  }

  #onData(chunk: string): void {
    const messages = `${this.#partialMessage}${chunk}`.split('\0');
    this.#partialMessage = messages.pop() ?? '';
    for (const message of messages) {
      const answer = JSON.parse(message) as CdpResponse;
      if (answer.id === undefined) continue;
      this.#pendingCalls.get(answer.id)?.(answer);
      this.#pendingCalls.delete(answer.id);
    }
  }

  async #close(): Promise<void> {
    const { pid, exitCode, signalCode } = this.#process;
    if (pid === undefined) return;
    if (exitCode === null && signalCode === null) {
      const ended = new Promise((resolve) => this.#process.once('exit', resolve));
      if (this.#process.kill()) await ended;
    }
    // The browser's child processes could otherwise still write to its profile.
    if (process.platform !== 'win32') killGroup(pid, 'SIGKILL');
    this.#process.stderr!.destroy();
  }
}

function browserFailure(path: string, output: string): CommandError {
  const message = visible(output.trim().replace(/\s+/g, ' '));
  return usageError(
    `${path} exited before rendering anything${message && `: ${message}`}`,
    'set CHROMIUM to the path of a working Chrome, Edge or Chromium; SVG output needs no browser',
  );
}

/**
 * Removes the socket by which other browsers would find the one with this profile, and its folder.
 * Chromium leaves both when a signal ends it, and some builds ignore TMPDIR. A clean shutdown would
 * take twice as long.
 */
async function removeSocket(profile: string): Promise<void> {
  const link = await readlink(join(profile, 'SingletonSocket')).catch(() => undefined);
  if (link === undefined) return;
  const socket = resolvePath(profile, link);
  const folder = dirname(socket);
  for (const it of [socket, join(folder, 'SingletonCookie')]) await rm(it, { force: true });
  await rmdir(folder).catch(() => undefined);
}

interface CdpResponse {
  readonly id?: number;
  readonly result?: Readonly<Record<string, unknown>>;
  readonly error?: { readonly message: string };
}

/**
 * Gives `use` a temporary folder and removes it afterwards, even after Ctrl-C, which aborts
 * `io.signal`. @throws CommandError if the folder cannot be created
 */
async function withTemporaryFolder<T>(
  io: ProcessState,
  use: (folder: string) => Promise<T>,
): Promise<T> {
  const release = io.holdInterrupts();
  try {
    const folder = await mkdtemp(join(tmpdir(), 'sameview-')).catch((error: unknown) => {
      const hint = 'set TMPDIR to a writable folder';
      throw unwritable(tmpdir(), reasonOf(error), hint);
    });
    return await use(folder).finally(() =>
      rm(folder, { recursive: true, force: true, maxRetries: 5 }),
    );
  } finally {
    await release();
  }
}
