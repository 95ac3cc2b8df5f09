import {
  acceptCompletion,
  autocompletion,
  closeCompletion,
  completeAnyWord,
  moveCompletionSelection,
} from '@codemirror/autocomplete';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { pythonLanguage } from '@codemirror/lang-python';
import { indentUnit } from '@codemirror/language';
import { EditorState, type Extension, Prec } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import { languageOf } from '../../../explorer/editor/language.js';
import { isPython } from '../../../topics/algorithms/playground-page.js';

/** Highlighting and indentation for a file. One that is not an algorithm has a sameview format. */
export function languageIn(name: string): Extension {
  if (isPython(name)) return [pythonLanguage, indentUnit.of('    '), wordsOfFile, completion];
  if (/\.[cm]?[jt]s$/.test(name)) return [typescriptLanguage, wordsOfFile, completion];
  return [languageOf(name), completion];
}

const wordsOfFile: Extension = EditorState.languageData.of(() => [
  { autocomplete: completeAnyWord },
]);

/**
 * Only Tab accepts a completion, so that Enter always starts a new line. Every file has this
 * extension, because its timers may fire after the user has switched to another file.
 */
const completion: Extension = [
  autocompletion({ filterStrict: true, defaultKeymap: false, icons: false }),
  Prec.highest(
    keymap.of([
      { key: 'Tab', run: acceptCompletion },
      { key: 'Escape', run: closeCompletion },
      { key: 'ArrowDown', run: moveCompletionSelection(true) },
      { key: 'ArrowUp', run: moveCompletionSelection(false) },
    ]),
  ),
];
