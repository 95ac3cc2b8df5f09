import { StreamLanguage } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { hoverTooltip } from '@codemirror/view';
import { FAILURE_SIGN } from '../../model/failures/omissions.js';
import { notationWords } from './notation-words.js';

/** The token patterns for sameview's text formats, tried in order. */
const TOKENS: readonly (readonly [RegExp, string])[] = [
  [/^[#%].*/, 'comment'],
  [/^"(?:[^"\\]|\\.)*"?/, 'string'],
  [/^sameview\/\w+/, 'keyword'],
  [/^(?:lemma|theorem|for|each|other|if|let|be|from|to|undo|remove|restore|witness)\b/, 'keyword'],
  [/^(?:[~≈]\s*p?\d*|:=)/, 'labelName'],
  [new RegExp(String.raw`^p\d+(?:${FAILURE_SIGN}\d+)?`), 'typeName'],
  [/^-?\d+/, 'number'],
  [/^[\p{L}\w]+/u, 'name'],
];

const sameviewLanguage = StreamLanguage.define({
  name: 'sameview',
  token(stream) {
    for (const [word, kind] of TOKENS) if (stream.match(word)) return kind;
    stream.next();
    return null;
  },
  languageData: { commentTokens: { line: '#' } },
});

/** Highlighting and tooltips for sameview's formats. Other files, such as logs, get none. */
export function languageOf(name: string): Extension {
  return /\.(?:chain|proof|run|simplices|windows|json)$/.test(name)
    ? [sameviewLanguage, notationOnHover(name)]
    : [];
}

function notationOnHover(name: string): Extension {
  return hoverTooltip(({ state }, pos) => {
    const { text, from } = state.doc.lineAt(pos);
    const dom = document.createElement('div');
    dom.className = 'cm-diagnostic';
    dom.textContent = notationWords(name, text, pos - from) ?? '';
    return dom.textContent ? { pos, create: () => ({ dom }) } : null;
  });
}
