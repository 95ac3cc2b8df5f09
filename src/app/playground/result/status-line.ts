import { EXIT } from '../../../commands/framework/host/host.js';
import { fill, h, set } from '../../../explorer/browser/dom.js';
import { textButton } from '../../../explorer/browser/widgets/controls.js';
import { capitalize } from '../../../support/text/capitalize.js';
import type { ProgramOutput } from '../program.js';

const COLOURS: Readonly<Record<number, string>> = {
  [EXIT.holds]: 'good',
  [EXIT.fails]: 'bad',
  [EXIT.invalid]: 'bad',
  [EXIT.incomplete]: 'open',
};

/** A file on the screen that the command line does not name. */
export interface UncheckedFile {
  readonly name: string;
  /** What the command line is about instead. */
  readonly subject: string;
  check(): void;
}

/** The verdict as a badge or, during a run, its progress and a button that stops it. */
export class StatusLine {
  readonly #badge = h('p', { class: 'verdict', role: 'status' });
  readonly #progress = h('p', { class: 'progress' });
  readonly #button = textButton('', () => this.#act?.());
  readonly #offer = textButton('', () => this.#unchecked?.check(), {
    class: 'offer',
    hidden: true,
  });
  readonly element = h(
    'div',
    { class: 'status row' },
    h('div', { class: 'outcome' }, this.#badge, this.#button, this.#offer),
    this.#progress,
  );
  #act: (() => void) | undefined;
  #verdict: Badge | undefined;
  #unchecked: UncheckedFile | undefined;

  /** While there is such a file, a verdict names its subject and has no colour. */
  setUnchecked(file: UncheckedFile | undefined): void {
    this.#unchecked = file;
    fill(this.#offer, file && `Check ${file.name}`);
    set(this.#offer, 'hidden', file === undefined);
    if (this.#verdict) this.#showBadge(this.#worded(this.#verdict));
  }

  showWorking(words: string, stop: () => void): void {
    this.#verdict = undefined;
    this.#show({ words, kind: 'working' }, ['Stop', stop]);
  }

  showProgress(words: string): void {
    fill(this.#progress, words);
  }

  showStopped(runAgain: () => void): void {
    this.#verdict = undefined;
    this.#show({ words: 'Stopped', kind: '' }, ['Run again', runAgain]);
  }

  showVerdict(output: ProgramOutput): void {
    this.#verdict = badgeOf(output);
    this.#show(this.#worded(this.#verdict));
  }

  /** Shows the verdict of a job that can still be stopped. */
  showDrawing(output: ProgramOutput): void {
    this.#verdict = badgeOf(output);
    this.#show(this.#worded(this.#verdict), ['Stop', this.#act!]);
    this.showProgress('drawing');
  }

  #worded({ words, kind }: Badge): Badge {
    if (this.#unchecked === undefined) return { words: capitalize(words), kind };
    return { words: `${this.#unchecked.subject}: ${words}`, kind: 'other' };
  }

  #showBadge({ words, kind }: Badge): void {
    this.#badge.className = `verdict ${kind}`;
    if (this.#badge.textContent !== words) fill(this.#badge, words);
  }

  #show(badge: Badge, action?: readonly [string, () => void]): void {
    this.#showBadge(badge);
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

function badgeOf({ exit, verdict = 'done', missing }: ProgramOutput): Badge {
  const words = exit === EXIT.bug ? 'this is a bug in sameview' : verdict;
  const isOpen = missing !== undefined || verdict === 'unfinished' || verdict === 'sketch';
  return { words, kind: isOpen ? 'open' : (COLOURS[exit] ?? '') };
}
