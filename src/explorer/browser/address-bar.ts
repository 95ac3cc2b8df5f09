/** The minimum time between URL updates in milliseconds, because browsers rate-limit them. */
const PAUSE = 150;

/** How the reader came to a place: `write` is a step on, `push` a jump, which Back undoes. */
export type Movement = 'write' | 'push';

/** The URL fragment. It records the reader's position and works in any copy of the page. */
export class AddressBar {
  #timer: number | undefined;
  #written = location.hash;
  #latest = location.hash;

  /** `current` translates fragments from earlier releases. */
  constructor(readonly current = (hash: string): string => hash) {}

  read(): string {
    return this.current(location.hash);
  }

  /** The reader goes on, as to the next link. Back does not return to each such place. */
  write(hash: string): void {
    this.#latest = hash;
    window.clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#replace(), PAUSE);
  }

  /** The reader goes somewhere else. Back returns to where the reader was. */
  push(hash: string): void {
    this.#replace();
    if (hash === this.#written) return;
    this.#latest = this.#written = hash;
    history.pushState(null, '', hash);
  }

  #replace(): void {
    window.clearTimeout(this.#timer);
    if (this.#latest === this.#written) return;
    this.#written = this.#latest;
    history.replaceState(null, '', this.#written);
  }

  /** Calls `show` now, and again whenever the reader navigates. */
  follow(show: () => void): void {
    // In the frame of a playground that was opened as a file, the browser refuses to follow links.
    document.addEventListener('click', (event) => {
      const link = (event.target as Element).closest<HTMLAnchorElement>('a[href^="#"]');
      if (link === null || event.defaultPrevented || location.protocol !== 'blob:') return;
      event.preventDefault();
      this.push(link.hash);
      show();
    });
    window.addEventListener('hashchange', () => {
      if (location.hash === this.#written) return;
      window.clearTimeout(this.#timer);
      this.#latest = this.#written = location.hash;
      show();
    });
    show();
  }
}
