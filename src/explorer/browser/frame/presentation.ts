import type { Clicker } from '../../clicker.js';
import { set } from '../dom.js';
import { isBrowserShortcut, listenTo } from '../keys.js';
import { button } from '../widgets/controls.js';
import type { AddressBar } from './address-bar.js';

/** A mode of the page that can be presented. */
export interface Presentable {
  readonly clicker: Clicker;
  /** Called after the reader has started or ended the presentation. */
  readonly onToggle?: () => void;
}

/**
 * Presents the explorer or the lesson in full screen. If the browser denies full screen, or the URL
 * starts the presentation, it fills the window instead. It continues from one mode to the next.
 */
export class Presentation {
  #shown: Presentable | undefined;
  #isOn = false;

  constructor(readonly addressBar: AddressBar) {
    listenTo(document.body, { p: this.toggle });
    // The capture phase comes first, so no focused control can take these keys.
    window.addEventListener('keydown', (event) => this.#onKey(event), { capture: true });
    document.addEventListener('fullscreenchange', () => {
      if (!document.fullscreenElement) this.#end();
      // The presentation may have ended while the browser was still entering full screen.
      else if (!this.#isOn) leaveFullScreen();
    });
  }

  get isOn(): boolean {
    return this.#isOn;
  }

  /** Call this before a mode follows the URL. A mode that cannot be presented passes undefined. */
  follow(shown: Presentable | undefined): void {
    this.#shown = shown;
    this.#turn(shown !== undefined && (this.#isOn || this.addressBar.asksToPresent));
  }

  readonly toggle = (): void => {
    if (this.#shown === undefined) return;

    this.#turn(!this.#isOn);
    if (this.#isOn) document.documentElement.requestFullscreen?.().catch(ignoreRefusal);
    this.#shown.onToggle?.();
  };

  /** The way out for a reader without a keyboard. It is visible only during a presentation. */
  exitButton(): HTMLElement {
    const exit = button('Exit', 'Exit the presentation (Escape)', () => this.#end());
    exit.className = 'when-presented exit';
    return exit;
  }

  #end(): void {
    if (this.#isOn) this.toggle();
  }

  #turn(isOn: boolean): void {
    if (this.#isOn && !isOn) leaveFullScreen();
    this.#isOn = isOn;
    set(document.body, 'data-presented', isOn);
    this.addressBar.markPresented(isOn);
  }

  #onKey(event: KeyboardEvent): void {
    if (!this.#isOn || this.#shown === undefined) return;
    // Escape keeps its other effects, so it also closes the help or the glossary.
    if (event.key === 'Escape') this.#end();

    const isPageKey = event.key === 'PageDown' || event.key === 'PageUp';
    if (!isPageKey || isBrowserShortcut(event)) return;
    event.preventDefault();
    document.querySelector<HTMLDialogElement>('dialog[open]')?.close();

    if (event.key === 'PageDown') this.#shown.clicker.forward();
    else this.#shown.clicker.back();
  }
}

function leaveFullScreen(): void {
  if (document.fullscreenElement) document.exitFullscreen().catch(ignoreRefusal);
}

function ignoreRefusal(): void {}
