import { marker, markers } from '../../draw/svg.js';
import type { PageSubject } from '../subject/subject.js';
import { hasTour } from '../tour/tour-model.js';
import { AddressBar } from './address-bar.js';
import { ChainPage } from './chain-page.js';
import { h } from './dom.js';
import { EditPage } from './edit-page.js';
import { hasEditor } from './header.js';
import { listenTo } from './help.js';
import { toggleGlossary } from './lessons/glossary-panel.js';
import { TryPage } from './lessons/try-page.js';
import { type Mode, type ModeBuilders, ModeSwitch } from './mode-switch.js';
import { StepPage } from './step-page.js';
import { ringView, runView } from './step-views.js';
import { TourView } from './tour/tour-view.js';
import { serve } from './worker.js';

/*
 * The only script of the page. It reads the subject from the element #subject and builds everything
 * else. The same script runs in the worker, where there is no document.
 */

if (typeof document === 'undefined') serve();
else open();

function open(): void {
  const json = document.getElementById('subject')?.textContent ?? '';
  const subject = JSON.parse(json) as PageSubject;
  document.body.append(arrowHeads());
  listenTo(document.body, { g: toggleGlossary });
  const addressBar = new AddressBar();
  new ModeSwitch(modesOf(subject, addressBar), addressBar);
}

/** A page about the lower bound opens with the tour, every other one with its subject. */
function modesOf(subject: PageSubject, addressBar: AddressBar): ModeBuilders {
  if ('steps' in subject) {
    const view = subject.kind === 'run' ? runView(subject) : ringView(subject);
    return new Map([['proof', () => new StepPage(subject, view, addressBar)]]);
  }
  const proof = (): Mode => new ChainPage(subject, addressBar);
  const edit: readonly (readonly [string, () => Mode])[] = hasEditor()
    ? [['edit', () => new EditPage(subject, addressBar)]]
    : [];
  if (subject.kind !== 'generated' || !hasTour(subject.model))
    return new Map([['proof', proof], ...edit]);
  return new Map([
    ['tour', () => new TourView(subject, addressBar)],
    ['proof', proof],
    ['try', () => new TryPage(subject, addressBar)],
    ...edit,
  ]);
}

/** All diagrams of the page use the same arrow heads. */
function arrowHeads(): HTMLElement {
  const holder = h('div', { class: 'heads', 'aria-hidden': 'true' });
  holder.innerHTML = `<svg width="0" height="0"><defs>${markers()}${marker('news')}</defs></svg>`;
  return holder;
}
