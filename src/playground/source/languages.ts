import { typescriptLanguage } from '@codemirror/lang-javascript';
import { pythonLanguage } from '@codemirror/lang-python';
import { indentUnit } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { hoverTooltip } from '@codemirror/view';
import { languageOf } from '../../editor/language.js';
import { h } from '../../explorer/browser/dom.js';
import { isPython } from '../../isolation/load/modules.js';
import { notationWords } from './notation-words.js';

/** Highlighting and indentation for a file. One that is not an algorithm has a sameview format. */
export function languageIn(name: string): Extension {
  if (isPython(name)) return [pythonLanguage, indentUnit.of('    ')];
  if (/\.[cm]?[jt]s$/.test(name)) return typescriptLanguage;
  return [languageOf(name), notationOnHover(name)];
}

function notationOnHover(name: string): Extension {
  return hoverTooltip(({ state }, pos) => {
    const { text, from } = state.doc.lineAt(pos);
    const words = notationWords(name, text, pos - from);
    return words
      ? { pos, create: () => ({ dom: h('div', { class: 'cm-diagnostic' }, words) }) }
      : null;
  });
}
