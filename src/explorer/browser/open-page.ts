import { marker, markers } from '../../draw/svg.js';
import type { PageSubject } from '../subject/subject.js';
import { h } from './dom.js';
import { listenTo } from './help.js';
import { toggleGlossary } from './views/glossary-panel.js';

/** Sets up what every page has, and reads its subject from the element #subject. */
export function openPage(): PageSubject {
  document.body.append(arrowHeads());
  listenTo(document.body, { g: toggleGlossary });
  return JSON.parse(document.getElementById('subject')?.textContent ?? '') as PageSubject;
}

/** All diagrams of the page use the same arrow heads. */
function arrowHeads(): HTMLElement {
  const holder = h('div', { class: 'heads', 'aria-hidden': 'true' });
  holder.innerHTML = `<svg width="0" height="0"><defs>${markers()}${marker('news')}</defs></svg>`;
  return holder;
}
