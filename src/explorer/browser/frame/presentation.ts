import type { Clicker } from '../../clicker.js';
import { set } from '../dom.js';
import { isBrowserShortcut, listenTo } from '../keys.js';
import { closeGlossary } from '../views/glossary-panel.js';
import { button } from '../widgets/controls.js';
import type { AddressBar } from './address-bar.js';
import { blankScreen, endBlankScreenOnInput } from './blank-screen.js';

/** A mode of the page that can be presented. */
export interface Presentable {
  readonly clicker: Clicker;
  /** Shows what is hidden in that direction. Returns true if the key needs to do nothing else. */
  readonly reveal: (by: -1 | 1) => boolean;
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
  /** Whether the page has asked the browser to leave full screen, which takes some time. */
  #isLeavingFullScreen = false;

  constructor(readonly addressBar: AddressBar) {
    endBlankScreenOnInput();
    listenTo(document.body, { p: this.toggle });
    // The capture phase comes first, so no focused control can take these keys.
    window.addEventListener('keydown', (event) => this.#onKey(event), { capture: true });
    document.addEventListener('fullscreenchange', () => this.#onFullScreenChange());
  }

  get isOn(): boolean {
    return this.#isOn;
  }

  /** Each mode calls this before it shows a URL, with undefined if it cannot be presented. */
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
    if (this.#isOn && !isOn) this.#leaveFullScreen();
    this.#isOn = isOn;
    set(document.body, 'data-presented', isOn);
    document.body.classList.remove('blank');
    this.addressBar.markPresented(isOn);
  }

  /** The reader may start or end a presentation before the browser has followed the last change. */
  #onFullScreenChange(): void {
    if (document.fullscreenElement) {
      if (!this.#isOn) this.#leaveFullScreen();
      return;
    }

    if (!this.#isLeavingFullScreen) this.#end();
    this.#isLeavingFullScreen = false;
  }

  #leaveFullScreen(): void {
    if (!document.fullscreenElement) return;
    this.#isLeavingFullScreen = true;
    document.exitFullscreen().catch(ignoreRefusal);
  }

  #onKey(event: KeyboardEvent): void {
    if (!this.#isOn || this.#shown === undefined || isBrowserShortcut(event)) return;
    // Escape keeps its other effects, so it also closes the help or the glossary.
    if (event.key === 'Escape') this.#end();
    blankOnKey(event);

    const isPageKey = event.key === 'PageDown' || event.key === 'PageUp';
    if (!isPageKey) return;
    event.preventDefault();
    document.querySelector<HTMLDialogElement>('dialog[open]')?.close();
    closeGlossary();

    const isForward = event.key === 'PageDown';
    if (this.#shown.reveal(isForward ? 1 : -1)) return;
    if (isForward) this.#shown.clicker.forward();
    else this.#shown.clicker.back();
  }
}

/** Remote controls send `b` or `.` to blank the screen. */
function blankOnKey(event: KeyboardEvent): void {
  const isTyped = event.target instanceof HTMLInputElement && event.target.type === 'text';
  if (isTyped || !['b', '.'].includes(event.key)) return;
  event.preventDefault();
  blankScreen();
}

function ignoreRefusal(): void {}
