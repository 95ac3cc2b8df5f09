import { type Example, formatSession, mainFile, type Session } from '../session.js';
import type { Tab } from '../tabs.js';
import { type SessionStore, TabHistory } from './tab-history.js';

/** Even naming `localStorage` throws if the user has blocked it. */
const STORE: SessionStore = {
  getItem: (key) => localStorage.getItem(key),
  setItem: (key, value) => localStorage.setItem(key, value),
};

/** A document's key in the browser's storage. */
export function keyOf(id: string): string {
  return `sameview/${id}`;
}

/**
 * A tab's documents. The first has the tab's ID, and the others add the time at which they were
 * opened, as in `chain/1700000000000`. Those are only stored once they are edited.
 */
export class Documents {
  readonly #opened = new Map<string, TabHistory>();
  /** The document that this window shows. */
  id: string;

  constructor(
    readonly tab: Tab,
    readonly start: Example,
  ) {
    this.id = tab.id;
  }

  get ids(): readonly string[] {
    const stored = storedKeys().filter((key) => key.startsWith(keyOf(`${this.tab.id}/`)));
    const ids = stored.map((key) => key.slice(keyOf('').length));
    return [...new Set([this.tab.id, ...ids, ...this.#opened.keys()])].sort();
  }

  /** The URL fragment that opens the current document again. */
  get fragment(): string {
    const { canUndo, canRedo, current } = this.history();
    return this.id === this.tab.id || canUndo || canRedo ? this.id : formatSession(current);
  }

  history(id = this.id, start: Session = this.start): TabHistory {
    if (!this.#opened.has(id)) this.#opened.set(id, new TabHistory(STORE, keyOf(id), start));
    return this.#opened.get(id)!;
  }

  title(id: string): string {
    const [{ current }, [, time]] = [this.history(id), id.split('/')];
    const name = mainFile(current) ?? current.line;
    return time ? `${name} (${new Date(Number(time)).toLocaleString()})` : name;
  }

  open(session: Session): void {
    // Windows that are restored together can open their links in the same millisecond.
    this.id = `${this.tab.id}/${Date.now() + Math.random()}`;
    this.history(this.id, session);
  }

  delete(): void {
    if (storedKeys().length > 0) localStorage.removeItem(keyOf(this.id));
    this.#opened.delete(this.id);
    this.id = this.tab.id;
  }
}

function storedKeys(): readonly string[] {
  try {
    return Object.keys(localStorage);
  } catch {
    return [];
  }
}
