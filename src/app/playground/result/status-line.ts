import { EXIT } from '../../../commands/framework/host/host.js';
import { fill, h, set } from '../../../explorer/browser/dom.js';
import { textButton } from '../../../explorer/browser/widgets/controls.js';
import { capitalize } from '../../../support/text/capitalize.js';
import type { VerdictSummary } from '../program.js';
import type { Focus } from './focus.js';

const COLOURS: Readonly<Record<number, string>> = {
  [EXIT.holds]: 'good',
  [EXIT.fails]: 'bad',
  [EXIT.invalid]: 'bad',
  [EXIT.incomplete]: 'open',
};

/** The verdict as a badge or, during a run, its progress and a button that stops it. */
export class StatusLine {
  readonly #badge = h('p', { class: 'verdict', role: 'status' });
  readonly #progress = h('p', { class: 'progress' });
  readonly #failures = h('p', { class: 'failures' });
  readonly #rejection = h('p', { class: 'rejection', role: 'alert' });
  readonly #output = h('p', { class: 'output' });
  readonly #button = textButton('', () => this.#act?.());
  readonly #offer = textButton('', () => this.#check?.(), {
    class: 'offer',
    hidden: true,
  });
  readonly element = h(
    'div',
    { class: 'status row' },
    h('div', { class: 'outcome' }, this.#badge, this.#button, this.#offer),
    this.#failures,
    this.#rejection,
    this.#output,
    this.#progress,
  );
  #act: (() => void) | undefined;
  #check: (() => void) | undefined;

  /** Offers to check the file on the screen, if the command line does not. */
  offerCheck(file: { readonly name: string; readonly check: () => void } | undefined): void {
    this.#check = file?.check;
    fill(this.#offer, file && `Check ${file.name}`);
    set(this.#offer, 'hidden', file === undefined);
  }

  /** Offers to add the command's output to the document, until the status changes. */
  offerOutput(label: string, accept: () => void): void {
    fill(this.#output, textButton(label, accept));
  }

  /** Says why the command's output was not saved or downloaded, until the status changes. */
  showRejection(reason: string): void {
    fill(this.#rejection, reason);
  }

  showWorking(words: string, stop: () => void): void {
    this.#show({ words, kind: 'working' }, ['Stop', stop]);
  }

  showProgress(words: string): void {
    fill(this.#progress, words);
  }

  showStopped(runAgain: () => void): void {
    this.#show({ words: 'Stopped', kind: '' }, ['Run again', runAgain]);
  }

  showVerdict(focus: Focus): void {
    this.#show(badgeOf(focus));
    const failures = focus.failures.map(([name, outcome]) => `${name}: ${wordsOf(outcome)}`);
    fill(this.#failures, failures.join(', ') || undefined);
  }

  /** Shows the verdict of a job that can still be stopped. */
  showDrawing(focus: Focus): void {
    this.#show(badgeOf(focus), ['Stop', this.#act!]);
    this.showProgress('drawing');
  }

  #show({ words, kind }: Badge, action?: readonly [string, () => void]): void {
    this.#badge.className = `verdict ${kind}`;
    if (this.#badge.textContent !== words) fill(this.#badge, words);
    fill(this.#failures);
    fill(this.#rejection);
    fill(this.#output);
    fill(this.#progress);
    fill(this.#button, action?.[0]);
    set(this.#button, 'hidden', action === undefined);
    this.#act = action?.[1];
  }
}

interface Badge {
  readonly words: string;
  /** The class that colours it. */
  readonly kind: string;
}

/** A verdict on anything but the file on the screen names its subject, and has no colour. */
function badgeOf(focus: Focus): Badge {
  const { exit, verdict, missing, subject } = focus;
  if (subject !== undefined) return { words: `${subject}: ${wordsOf(focus)}`, kind: 'other' };

  const isOpen = missing !== undefined || verdict === 'unfinished' || verdict === 'sketch';
  return { words: capitalize(wordsOf(focus)), kind: isOpen ? 'open' : (COLOURS[exit] ?? '') };
}

function wordsOf({ exit, verdict = 'done' }: VerdictSummary): string {
  return exit === EXIT.bug ? 'this is a bug in sameview' : verdict;
}
