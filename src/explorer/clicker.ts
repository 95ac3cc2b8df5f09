/** Whatever a presenter steps through: the stops of a tour, or the moves of the lesson. */
export interface Deck<Place> {
  /** The place on the screen. */
  place(): Place;
  /** Moves to the next or the previous place. At either end, it does nothing. */
  step(by: -1 | 1): void;
  /** Returns to a place that was on the screen before. */
  show(place: Place): void;
  isSame(first: Place, second: Place): boolean;
}

/**
 * The two buttons of a presenter's remote control, which send PageDown and PageUp.
 *
 * A step back does not always invert a step forward. For example, a step from a link that is off
 * the tour leads to a stop, whose predecessor is another stop. So the clicker records its steps.
 */
export class Clicker<Place = unknown> {
  readonly #steps: { readonly from: Place; readonly to: Place }[] = [];

  constructor(readonly deck: Deck<Place>) {}

  forward(): void {
    const from = this.deck.place();
    this.deck.step(1);
    const to = this.deck.place();

    if (!this.deck.isSame(from, to)) this.#steps.push({ from, to });
  }

  back(): void {
    if (!this.takeBack()) this.deck.step(-1);
  }

  /** Takes back the last step forward. Returns false if none led to the place on the screen. */
  takeBack(): boolean {
    const last = this.#steps.at(-1);
    if (last === undefined || !this.deck.isSame(last.to, this.deck.place())) return false;

    this.#steps.pop();
    this.deck.show(last.from);
    return true;
  }

  /** Forgets the recorded steps. */
  reset(): void {
    this.#steps.length = 0;
  }
}
