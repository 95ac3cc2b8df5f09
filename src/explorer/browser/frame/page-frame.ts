import type { ChainSubject, PageSubject } from '../../subject/subject.js';
import type { TermGroup } from '../../views/glossary.js';
import { type Child, each, h, label } from '../dom.js';
import { listenTo } from '../keys.js';
import { setGlossary, toggleGlossary } from '../views/glossary-panel.js';
import { button, themeButton } from '../widgets/controls.js';
import type { DownloadMenu } from '../widgets/download.js';
import { embeddedText } from './embedded.js';
import { type HelpPage, helpButton } from './help.js';

/**
 * Performs the setup common to all pages, and returns the chain, run or ring embedded in this one.
 */
export function openPage(glossary: readonly TermGroup[]): PageSubject {
  setGlossary(glossary);
  listenTo(document.body, { g: toggleGlossary });
  return JSON.parse(embeddedText('subject')) as PageSubject;
}

/** A part of the page that fills the window, like the lesson and the proof. */
export interface Mode {
  readonly element: HTMLElement;
  /** The chain and the link on the screen, at which the editor opens. */
  readonly subject?: ChainSubject;
  readonly link?: bigint;
  /** Shows whatever the URL selects. `before` is the mode that was shown until now. */
  readonly follow: (before?: Mode) => void;
}

/** Whether the page includes the editor script. */
export function hasEditor(): boolean {
  return document.getElementById('editor') !== null;
}

/** The contents of a page's header. */
export interface Heading {
  readonly title: string;
  readonly verdict: HTMLElement;
  /** Fields that choose another subject. */
  readonly picker?: HTMLElement | undefined;
  readonly facts: readonly string[];
  readonly help: HelpPage;
  readonly download: DownloadMenu;
  /** Whether the page also includes the lesson. */
  readonly hasLesson?: boolean;
}

/** The header: the page's subject and verdict, with the page-wide tools on the right. */
export function header(heading: Heading): HTMLElement {
  const { title, verdict, picker, facts, help, download, hasLesson } = heading;
  document.title = `sameview: ${title}`;
  const list = each('li', facts.map(label));
  const tools = [
    ...(hasEditor() ? [modeLink('edit', 'Edit')] : []),
    ...(hasLesson ? [modeLink('lesson', 'Lesson')] : []),
    download.element,
    button('Glossary', 'Glossary (g)', toggleGlossary),
    themeButton(),
    helpButton(help),
  ];
  return h(
    'header',
    { class: 'top' },
    h(
      'div',
      { class: 'claim' },
      h(
        'div',
        { class: 'brand' },
        h('span', { class: 'product' }, 'sameview'),
        picker,
        h('ul', { class: 'facts row minor' }, ...list),
      ),
      h('h1', {}, label(title)),
      verdict,
    ),
    h('div', { class: 'tools' }, ...tools),
  );
}

/** The centre pane, which holds the diagrams. */
export function mainPane(headerContent: Child, ...content: readonly Child[]): HTMLElement {
  return h(
    'main',
    { id: 'stage', tabindex: -1 },
    h('div', { class: 'head row' }, headerContent),
    content,
  );
}

/** A hyperlink to another mode of the page. */
export function modeLink(mode: string, title: string): HTMLElement {
  return h('a', { class: 'to-mode', href: `#${mode}` }, title);
}
