import { each, fill, h, label, set } from '../../explorer/browser/dom.js';
import { AddressBar, type HistoryMode } from '../../explorer/browser/frame/address-bar.js';
import { diagnosis } from '../../explorer/browser/frame/diagnosis.js';
import { header, mainPane, openPage } from '../../explorer/browser/frame/page-frame.js';
import { listenTo } from '../../explorer/browser/keys.js';
import { explained } from '../../explorer/browser/views/glossary-panel.js';
import { textButton } from '../../explorer/browser/widgets/controls.js';
import { DownloadMenu } from '../../explorer/browser/widgets/download.js';
import { PositionBar } from '../../explorer/browser/widgets/position-bar.js';
import { clamp } from '../../explorer/position.js';
import type { SteppedSubject } from '../../explorer/subject/subject.js';
import { formatFragment, parseFragment } from '../../explorer/url-fragment.js';
import {
  LOWER_BOUND_TERMS,
  RECOVERY_TERMS,
  REPLICATION_TERMS,
} from '../../explorer/views/glossary-terms.js';
import { shortestDistance } from './frame-scroll.js';
import { ringView, runView, type StepView } from './step-views.js';

/*
 * The script for a page that steps through a run (a recovery or a replicated log), or through the
 * ring of a Byzantine impossibility proof. Chain pages use page.ts instead.
 */

/** The horizontal padding around the diagram, in pixels. */
const PADDING = 40;

/** Up to this width, the style sheet stacks the panes vertically and the page scrolls. */
const NARROW = 960;

const subject = openPage([LOWER_BOUND_TERMS, RECOVERY_TERMS, REPLICATION_TERMS]);
if ('steps' in subject)
  showSteps(subject, subject.kind === 'run' ? runView(subject) : ringView(subject));

function showSteps(
  { title, file, verdict, diagnostic, excerpt, steps }: SteppedSubject,
  view: StepView,
): void {
  const addressBar = new AddressBar();
  const range = { first: 0n, last: BigInt(steps.length - 1) };
  const bar = new PositionBar({ ...range, noun: 'step', milestones: [] }, go);
  const buttons = steps.map(({ words }, i) => textButton(label(words), () => go(BigInt(i))));
  const list = h('ol', { class: 'steps', start: 0 }, each('li', buttons));
  const outline = h('nav', { class: 'outline', 'aria-label': 'Steps' }, h('h2', {}, 'Steps'), list);
  const heading = h('h2', { class: 'link-title', 'aria-live': 'polite' });
  const main = mainPane(heading, view.elements);
  const words = diagnostic
    ? diagnosis('Rejected', diagnostic, excerpt)
    : h('p', {}, explained(verdict.words));
  let current = 0;
  document.body.append(
    header({
      title,
      verdict: h('div', { class: 'verdict', 'data-tone': verdict.tone }, words),
      facts: [file],
      help: 'run',
      download: new DownloadMenu(() => ({ name: `step-${current}`, figure: view.figure(current) })),
    }),
    h('div', { class: 'columns run' }, outline, main),
    bar.element,
  );
  listenTo(main, bar.keys);
  new ResizeObserver(draw).observe(main);
  addressBar.follow(() => show(clamp(parseFragment(addressBar.read()).link ?? 0n, range)));

  function go(step: bigint, how: HistoryMode = 'push'): void {
    show(step);
    addressBar[how](formatFragment({ link: step }));
  }

  function show(step: bigint): void {
    current = Number(step);
    fill(heading, label(steps[current]!.words));
    view.show(current);
    for (const [i, it] of buttons.entries()) set(it, 'aria-current', i === current && 'step');
    bar.show(step);
    draw();
    scrollToEvent();
    // In a narrow window this would scroll the whole page away from the diagram.
    if (window.innerWidth > NARROW) buttons[current]!.scrollIntoView({ block: 'nearest' });
  }

  /** Scrolls the main pane, or in a narrow window the page, under its sticky heading. */
  function scrollToEvent(): void {
    const panel = view.placeOf?.(current);
    if (panel === undefined) {
      return;
    }

    const isNarrow = window.innerWidth <= NARROW;
    const top = isNarrow ? heading.offsetHeight : main.getBoundingClientRect().top;
    const height = bar.element.getBoundingClientRect().top - top;
    (isNarrow ? window : main).scrollBy(0, shortestDistance({ top, height }, panel));
  }

  function draw(): void {
    if (main.clientWidth > PADDING) view.draw?.(current, main.clientWidth - PADDING);
  }
}
