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

/** The verdict as a badge or, during a run, its progress and a button that stops it. */
export class StatusLine {
  readonly #badge = h('p', { class: 'verdict', role: 'status' });
  readonly #progress = h('p', { class: 'progress' });
  readonly #button = textButton('', () => this.#act?.());
  readonly element = h('div', { class: 'status row' }, this.#badge, this.#button, this.#progress);
  #act: (() => void) | undefined;

  showWorking(words: string, stop: () => void): void {
    this.#show(words, 'working', ['Stop', stop]);
  }

  showProgress(words: string): void {
    fill(this.#progress, words);
  }

  showStopped(runAgain: () => void): void {
    this.#show('Stopped', '', ['Run again', runAgain]);
  }

  showVerdict(output: ProgramOutput): void {
    this.#show(...badgeOf(output));
  }

  /** Shows the verdict of a job that can still be stopped. */
  showDrawing(output: ProgramOutput): void {
    this.#show(...badgeOf(output), ['Stop', this.#act!]);
    this.showProgress('drawing');
  }

  #show(words: string, kind: string, action?: readonly [string, () => void]): void {
    this.#badge.className = `verdict ${kind}`;
    fill(this.#badge, words);
    fill(this.#progress);
    fill(this.#button, action?.[0]);
    set(this.#button, 'hidden', action === undefined);
    this.#act = action?.[1];
  }
}

function badgeOf({
  exit,
  verdict = 'done',
  missing,
}: ProgramOutput): [words: string, kind: string] {
  const words = exit === EXIT.bug ? 'This is a bug in sameview' : verdict;
  const isOpen = missing !== undefined || verdict === 'unfinished' || verdict === 'sketch';
  return [capitalize(words), isOpen ? 'open' : (COLOURS[exit] ?? '')];
}
