import { button } from './button.js';
import { h, label } from './dom.js';
import { type Downloadable, downloadMenu } from './download.js';
import { type HelpPage, openHelp } from './help.js';
import { themeButton } from './theme.js';
import { wordsButton } from './views/glossary-panel.js';

/** Whether the page has the script of the editor. */
export function hasEditor(): boolean {
  return document.getElementById('editor') !== null;
}

/** The contents of a page's header. */
export interface Heading {
  readonly title: string;
  readonly verdict: HTMLElement;
  readonly facts: readonly string[];
  readonly help: HelpPage;
  readonly picture: () => Downloadable;
  /** Whether the page has the lesson, too. */
  readonly hasLesson?: boolean;
}

/** What the page is about and the verdict; on the right the tools for the whole page. */
export function header({ title, verdict, facts, help, picture, hasLesson }: Heading): HTMLElement {
  const list = facts.map((fact) => h('li', {}, ...label(fact)));
  const tools = [
    ...(hasEditor() ? [modeLink('edit', 'Edit')] : []),
    ...(hasLesson ? [modeLink('lesson', 'Lesson')] : []),
    downloadMenu(picture),
    wordsButton(),
    themeButton(),
    button('?', 'Keys (?)', () => openHelp(help)),
  ];
  return h(
    'header',
    { class: 'top' },
    h(
      'div',
      { class: 'claim' },
      h('div', { class: 'brand' }, 'sameview', h('ul', { class: 'facts' }, ...list)),
      h('h1', {}, ...label(title)),
      verdict,
    ),
    h('div', { class: 'tools' }, ...tools),
  );
}

/** Leads to another mode of the page. */
export function modeLink(mode: string, title: string): HTMLElement {
  return h('a', { class: 'to-mode', href: `#${mode}` }, title);
}
