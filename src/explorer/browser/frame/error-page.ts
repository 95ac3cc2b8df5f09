import { capitalize } from '../../../support/text/capitalize.js';
import type { ErrorSubject } from '../../subject/subject.js';
import { h } from '../dom.js';
import { themeButton } from '../widgets/controls.js';
import { diagnosis } from './diagnosis.js';
import { hasEditor, type Mode, modeLink } from './page-frame.js';
import type { Presentation } from './presentation.js';

/** Shows a file's error with its line, and offers the editor if the page has the file's text. */
export function errorPage(
  { file, diagnostic, excerpt, verdict }: ErrorSubject,
  presentation: Presentation,
): Mode {
  const element = h(
    'main',
    { class: 'error-page' },
    h('h1', {}, file),
    diagnosis(capitalize(verdict ?? 'error'), diagnostic, excerpt),
    h('div', { class: 'row' }, hasEditor() ? modeLink('edit', 'Edit') : undefined, themeButton()),
  );
  const follow = (): void => {
    presentation.follow(undefined);
    document.title = `sameview: ${file}`;
  };
  return { element, follow };
}
