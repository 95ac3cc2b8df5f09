import type { PageSubject } from '../subject/subject.js';
import { listenTo } from './help.js';
import { toggleGlossary } from './views/glossary-panel.js';

/** Sets up what every page has, and reads its subject from the element #subject. */
export function openPage(): PageSubject {
  listenTo(document.body, { g: toggleGlossary });
  return JSON.parse(document.getElementById('subject')?.textContent ?? '') as PageSubject;
}
