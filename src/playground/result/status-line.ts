import { EXIT } from '../../commands/framework/host.js';
import { textButton } from '../../explorer/browser/controls.js';
import { fill, h, set } from '../../explorer/browser/dom.js';
import type { ProgramOutput } from '../program.js';

const COLOURS: Readonly<Record<number, string>> = {
  [EXIT.holds]: 'good',
  [EXIT.fails]: 'bad',
  [EXIT.invalid]: 'bad',
};

/** The verdict as a badge or, during a run, its progress and a button that stops it. */
export class StatusLine {
  readonly #badge = h('p', { class: 'verdict', role: 'status' });
  readonly #progress = h('p', { class: 'progress' });
  readonly #button = textButton('', () => this.#act?.());
  readonly element = h('div', { class: 'status' }, this.#badge, this.#button, this.#progress);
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

  showVerdict({ exit, verdict = 'done' }: ProgramOutput): void {
    const words = exit === EXIT.bug ? 'This is a bug in sameview' : verdict;
    this.#show(
      words.replace(/^./, (it) => it.toUpperCase()),
      COLOURS[exit] ?? '',
    );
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
