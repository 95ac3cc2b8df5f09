import { AddressBar } from './address-bar.js';
import { ModeSwitch } from './mode-switch.js';
import { openPage } from './open-page.js';
import { StepPage } from './step-page.js';
import { ringView, runView } from './step-views.js';

/* The script of a page about a run or a ring. A page about a chain has page.ts instead. */

const subject = openPage();
if ('steps' in subject) {
  const addressBar = new AddressBar();
  const view = subject.kind === 'run' ? runView(subject) : ringView(subject);
  new ModeSwitch(new Map([['proof', () => new StepPage(subject, view, addressBar)]]), addressBar);
}
