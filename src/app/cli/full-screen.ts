import { on } from 'node:events';
import { createInterface, emitKeypressEvents, type Key } from 'node:readline';
import { PassThrough } from 'node:stream';
import type { FullScreenProgram } from '../../commands/framework/host/context.js';
import type { TerminalSize } from '../../explorer/terminal/state.js';
import type { Style } from '../../report/style.js';
import { exitWithSignal } from './interrupts.js';
import type { ProcessState } from './io.js';
import { Interrupted } from './io.js';

/** Switches to the alternate screen, without a cursor or line wrapping, and back. */
const ENTER = '\x1b[?1049h\x1b[?25l\x1b[?7l';
const LEAVE = '\x1b[?7h\x1b[?25h\x1b[?1049l';

/** No key has this name. It only makes the loop draw the screen again. */
const REDRAW: Key = { name: 'redraw' };

/**
 * Runs a program in the process's terminal, which is restored however the program ends.
 * @throws the reason of the signal
 */
export async function runFullScreen<State>(
  { signal, holdInterrupts }: ProcessState,
  program: FullScreenProgram<State>,
  style: Style,
): Promise<State> {
  const { stdin, stdout } = process;
  const release = holdInterrupts();
  let state = program.start;
  // Without an interface, Esc would take half a second to be told from an arrow key.
  emitKeypressEvents(stdin, createInterface({ input: new PassThrough(), escapeCodeTimeout: 50 }));
  stdout.on('resize', redraw);
  stdin.on('error', hangUp);
  try {
    enter();
    paint(program.screenOf(state, size(), style));
    for await (const [, key] of on(stdin, 'keypress', { signal, close: ['end'] })) {
      const name = nameOf(key);
      // In raw mode, the terminal sends no signals for these keys.
      if (name === 'ctrl-c') process.emit('SIGINT', 'SIGINT');
      if (name === 'ctrl-z') suspend();
      const next = key === REDRAW || key.ctrl ? state : program.afterKey(state, name, size());
      if (next === undefined) return state;
      state = next;
      paint(program.screenOf(state, size(), style));
    }
    return hangUp();
  } finally {
    stdout.off('resize', redraw);
    leave();
    stdin.pause();
    await release();
  }
}

/**
 * Exits with SIGHUP after the window was closed. An ordinary exit would abort, because Node cannot
 * reset the terminal.
 */
function hangUp(): never {
  return exitWithSignal(new Interrupted('SIGHUP'));
}

function enter(): void {
  process.stdin.setRawMode(true);
  process.stdout.write(ENTER);
  process.on('SIGTSTP', suspend);
}

function leave(): void {
  process.off('SIGTSTP', suspend);
  process.stdout.write(LEAVE);
  process.stdin.setRawMode(false);
}

/** Stops the whole job, which may include npx, until the shell continues it. */
function suspend(): void {
  if (process.platform === 'win32') return;
  leave();
  process.kill(0, 'SIGTSTP');
  enter();
  // A stopped job is not told if the window changes.
  process.kill(process.pid, 'SIGWINCH');
  redraw();
}

function redraw(): void {
  process.stdin.emit('keypress', undefined, REDRAW);
}

function paint(lines: readonly string[]): void {
  process.stdout.write(`\x1b[H${lines.map((it) => `\x1b[2K${it}`).join('\r\n')}`);
}

/** A serial line may report a size of 0. */
function size(): TerminalSize {
  return { columns: process.stdout.columns || 80, rows: process.stdout.rows || 24 };
}

function nameOf({ name, sequence = '', ctrl, shift }: Key): string {
  if (ctrl) return `ctrl-${name}`;
  if (name === 'enter') return 'return';
  return name === 'tab' && shift ? 'shift-tab' : (name ?? sequence);
}
