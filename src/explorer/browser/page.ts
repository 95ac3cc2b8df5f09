import { currentAddress } from '../lesson/earlier-address.js';
import { hasLesson } from '../lesson/scenes.js';
import type { GeneratedChain, GivenChain } from '../subject/subject.js';
import { AddressBar } from './address-bar.js';
import { ChainPage } from './chain-page.js';
import { h } from './dom.js';
import { EditPage } from './edit-page.js';
import { hasEditor, modeLink } from './header.js';
import { LessonPage } from './lesson/lesson-page.js';
import { type Mode, type ModeBuilders, ModeSwitch } from './mode-switch.js';
import { openPage } from './open-page.js';
import { serve } from './worker.js';

/*
 * The script of a page about a chain. It also runs in the worker, where there is no document.
 */

if (typeof document === 'undefined') serve();
else open();

function open(): void {
  const subject = openPage();
  if ('steps' in subject) return;
  const addressBar = new AddressBar((hash) => currentAddress(hash, caughtAt(subject)));
  new ModeSwitch(modesOf(subject, addressBar), addressBar);
}

/** A page about the lower bound opens with the lesson, every other one with its subject. */
function modesOf(subject: GeneratedChain | GivenChain, addressBar: AddressBar): ModeBuilders {
  let page: ChainPage | undefined;
  const proof = (): Mode => (page = new ChainPage(subject, addressBar));
  const edit: readonly (readonly [string, () => Mode])[] = hasEditor()
    ? [['edit', () => new EditPage(subject, addressBar, () => page?.link)]]
    : [];
  if (subject.kind !== 'generated' || !hasLesson(subject.model))
    return new Map([['proof', proof], ...edit]);
  const links = [modeLink('proof', 'Full proof')];
  if (subject.algorithm !== undefined)
    links.push(
      h(
        'a',
        { class: 'to-mode', href: caughtAt(subject) },
        `Where ${subject.algorithm.name} fails`,
      ),
    );
  return new Map([['lesson', () => new LessonPage(addressBar, links)], ['proof', proof], ...edit]);
}

/** The address at which the algorithm of the page breaks a rule. */
function caughtAt(subject: GeneratedChain | GivenChain): string | undefined {
  if (subject.kind !== 'generated' || subject.algorithm === undefined) return undefined;
  const { tipping } = subject.algorithm;
  return tipping === undefined ? '#tab=counterexample' : `#link=${tipping.link}`;
}
