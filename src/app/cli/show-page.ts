import { spawn } from 'node:child_process';
import { resolve } from 'node:path';
import { visible } from '../../support/text/escape.js';
import type { Io } from './io.js';

/**
 * Tells the user where a page was written. `open` always prints the path, because the user did not
 * choose it, and starts a browser if the output is a terminal.
 */
export async function showPage(io: Io, file: string, how: 'open' | 'mention'): Promise<void> {
  const path = resolve(file);
  const words =
    `Wrote ${visible(path)}\nOpen it in a browser. It works offline.\n` +
    'To explore a proof without a browser, use "sameview explore --terminal".\n';
  if (how === 'mention') return io.stderr.isTerminal ? io.stderr.write(words) : undefined;
  await io.stdout.write(words);
  const opener = openerOf(io, process.platform);
  if (opener === undefined) return;
  const child = spawn(opener, [path], { env: io.env, detached: true, stdio: 'ignore' });
  child.unref();
  // If the program is missing, the user still has the path.
  await new Promise((started) => child.once('spawn', started).once('error', started));
}

/** The program that opens a page; undefined if there is no terminal or no display. */
export function openerOf({ env, stdout }: Io, platform: string): string | undefined {
  if (!stdout.isTerminal) return undefined;
  if (env['BROWSER']) return env['BROWSER'] === 'none' ? undefined : env['BROWSER'];
  if (platform === 'darwin') return env['SSH_TTY'] ? undefined : 'open';
  if (platform === 'win32') return 'explorer.exe';
  return env['DISPLAY'] || env['WAYLAND_DISPLAY'] ? 'xdg-open' : undefined;
}
