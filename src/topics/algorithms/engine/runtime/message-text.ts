import type { Model } from '../../../../kernel/model/model.js';
import { hasSignatures } from '../../../../model/failures/adversary.js';
import { DEFAULT_NAMES } from '../../../../support/text/names.js';
import type { Algorithm } from '../../algorithm/algorithm.js';
import { readData, writeData } from '../../algorithm/data-text.js';
import { safeSnippet } from '../../algorithm/describe.js';
import { displayed } from '../../algorithm/display.js';
import { copyMessage } from '../../algorithm/message.js';
import { MessageTerm } from '../../algorithm/messages/term.js';
import { signedText } from '../../algorithm/messages/texts.js';
import { phraseText } from '../../algorithm/phrase.js';
import { languageOf } from './language.js';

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
export function shownMessage(algorithm: Algorithm, model: Model, message: unknown): string {
  return safeSnippet(() => {
    const signed = signedMessage(algorithm, model, message);
    if (signed !== undefined) return signed;
    try {
      if (algorithm.showMessage) return String((algorithm.showMessage as Show)(message));
    } catch {
      // The notation below can show any message.
    }
    const shown = displayed(algorithm, 'message', message);
    const text = shown === undefined ? undefined : phraseText(shown, DEFAULT_NAMES);
    // Reports cannot renumber the processes in this text, so it must not name any.
    return text === undefined || /\bp\d/.test(text) ? writeMessage(algorithm, message) : text;
  });
}

/** A message in the textbooks' notation for signatures, unless the user has another one for it. */
export function signedMessage(
  algorithm: Algorithm,
  model: Model,
  message: unknown,
): string | undefined {
  const hasOwnText =
    algorithm.showMessage !== undefined && !languageOf(algorithm).messages.hasDefaultText;
  return hasSignatures(model) && !hasOwnText ? signedText(termOf(algorithm, message)) : undefined;
}

/**
 * The term for a message of this algorithm.
 * @throws NotPlainData
 */
export function termOf(algorithm: Algorithm, message: unknown): MessageTerm {
  return MessageTerm.of(languageOf(algorithm).messages, copyMessage(message));
}

type Show = (message: unknown) => unknown;
