import { capitalize } from '../../../support/text/capitalize.js';
import type { ChainSource } from '../../editable-text.js';
import type { ErrorSubject } from '../../subject/subject.js';
import { hintSentence, reasonSentence } from '../../views/rejection-words.js';
import { h } from '../dom.js';
import { themeButton } from '../widgets/controls.js';
import { embeddedText } from './embedded.js';
import { hasEditor, type Mode, modeLink } from './page-frame.js';

/** Shows a file's error with its line, and offers the editor if the page has the file's text. */
export function errorPage({ file, diagnostic, verdict }: ErrorSubject): Mode {
  const { at, code, message, hint } = diagnostic;
  const source: Partial<ChainSource> = JSON.parse(embeddedText('source') || '{}');
  const line = at && source.text?.split(/\r\n?|\n/)[at.line - 1];
  const word = capitalize(verdict ?? 'error');
  const hintText = hintSentence(hint);

  const element = h(
    'main',
    { class: 'error-page' },
    h('h1', {}, file),
    h(
      'p',
      { class: 'gist' },
      h('strong', { class: 'fault' }, at ? `${word} at line ${at.line}.` : `${word}.`),
      ' ',
      h('code', {}, code),
    ),
    h('p', {}, reasonSentence(message)),
    line?.trim() ? h('pre', {}, line.slice(0, MAX_LINE_LENGTH)) : undefined,
    hintText && h('p', {}, hintText),
    h('div', { class: 'row' }, hasEditor() ? modeLink('edit', 'Edit') : undefined, themeButton()),
  );
  const follow = (): void => {
    document.title = `sameview: ${file}`;
  };
  return { element, follow };
}

const MAX_LINE_LENGTH = 500;
