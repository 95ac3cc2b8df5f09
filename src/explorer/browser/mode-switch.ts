import { modeOf } from '../address.js';
import type { AddressBar } from './address-bar.js';
import { set } from './dom.js';

/** A part of the page that fills the window, like the lesson and the proof. */
export interface Mode {
  readonly element: HTMLElement;
  /** Shows what the address of the page asks for. */
  readonly follow: () => void;
}

/** How to build each mode. The page opens with the first one. */
export type ModeBuilders = ReadonlyMap<string, () => Mode>;

/** Shows one mode at a time: the one that the address names. It is built when it is first shown. */
export class ModeSwitch {
  readonly #built = new Map<string, Mode>();

  constructor(
    readonly builders: ModeBuilders,
    readonly addressBar: AddressBar,
  ) {
    addressBar.onChange(() => this.#follow());
    this.#follow();
  }

  #follow(): void {
    const name = modeOf(this.addressBar.read(), [...this.builders.keys()]);
    const mode = this.#built.get(name) ?? this.#build(name);
    for (const other of this.#built.values()) set(other.element, 'hidden', other !== mode);
    mode.follow();
  }

  #build(name: string): Mode {
    const mode = this.builders.get(name)!();
    this.#built.set(name, mode);
    document.body.append(mode.element);
    return mode;
  }
}
