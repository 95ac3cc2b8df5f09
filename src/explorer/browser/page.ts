import { refutedIn } from '../embedded-chain.js';
import { hasLesson } from '../lesson/scenes.js';
import type { ChainSubject } from '../subject/subject.js';
import { currentFragment, modeOf } from '../url-fragment.js';
import { AddressBar } from './address-bar.js';
import { ChainPage } from './chain-page.js';
import { set } from './dom.js';
import { EditPage } from './edit-page.js';
import { LessonPage } from './lesson/lesson-page.js';
import { hasEditor, type Mode, modeLink, openPage } from './page-frame.js';
import { pickedSubject } from './size-picker.js';
import { serve } from './verdict-line.js';

/* The script for a chain page. It also runs in the worker, which has no document. */

if (typeof document === 'undefined') serve();
else open();

/**
 * Shows the mode that the URL names: the lesson, the proof or the editor. Each mode is built on
 * first use.
 */
function open(): void {
  const embedded = openPage();
  if ('steps' in embedded) return;
  const subject = pickedSubject(embedded);
  const addressBar = new AddressBar((hash) => currentFragment(hash, failureHash(subject)));
  const builders = modesOf(subject, addressBar);
  const start = subject.kind === 'generated' ? subject.opensOn : undefined;
  const built = new Map<string, Mode>();
  addressBar.follow(() => {
    const name = modeOf(addressBar.read(), Object.keys(builders), start);
    const mode = built.get(name) ?? builders[name]!();
    if (!built.has(name)) document.body.append(mode.element);
    built.set(name, mode);
    for (const other of built.values()) set(other.element, 'hidden', other !== mode);
    mode.follow();
  });
}

/** The modes that this page has, by the name that selects each one in the URL. */
function modesOf(subject: ChainSubject, addressBar: AddressBar): Record<string, () => Mode> {
  let page: ChainPage | undefined;
  const links = [modeLink('proof', 'Full proof')];
  const algorithm = refutedIn(subject);
  if (algorithm)
    links.push(modeLink(failureHash(subject)!.slice(1), `Where ${algorithm.name} fails`));
  const offersLesson = subject.kind === 'generated' && hasLesson(subject.model);
  return {
    ...(offersLesson && { lesson: () => new LessonPage(addressBar, links) }),
    proof: () => (page = new ChainPage(subject, addressBar)),
    ...(hasEditor() && { edit: () => new EditPage(subject, addressBar, () => page?.link) }),
  };
}

/** The URL fragment that shows where the page's algorithm fails. */
function failureHash(subject: ChainSubject): string | undefined {
  if (subject.kind !== 'generated' || subject.algorithm === undefined) return undefined;
  const { tipping } = subject.algorithm;
  return tipping === undefined ? '#tab=counterexample' : `#link=${tipping.link}`;
}
