import type { Algorithm } from './algorithm.js';
import { readData, writeData } from './data-text.js';
import { safeSnippet } from './describe.js';
import { displayed } from './display.js';

/* The text of a Byzantine message in an execution, in the algorithm's notation if it has one. */

/** Writes a message so that `readMessage` returns an equal one. */
export function writeMessage(algorithm: Algorithm, message: unknown): string {
  return algorithm.messageText ? algorithm.messageText.write(message) : writeData(message);
}

/** @throws an error that says why the text is not a message */
export function readMessage(algorithm: Algorithm, text: string): unknown {
  return algorithm.messageText ? algorithm.messageText.read(text) : readData(text);
}

/** A message as reports show it. `showMessage` need not cope with a malformed forged message. */
export function shownMessage(algorithm: Algorithm, message: unknown): string {
  return safeSnippet(() => {
    try {
      if (algorithm.showMessage) return String((algorithm.showMessage as Show)(message));
    } catch {
      // The notation below can show any message.
    }
    const text = displayed(algorithm, 'message', message);
    // Reports cannot renumber the processes in this text, so it must not name any.
    return text === undefined || /\bp\d/.test(text) ? writeMessage(algorithm, message) : text;
  });
}

type Show = (message: unknown) => unknown;
