import { DocumentHistory, type SessionStore } from './document-history.js';
import type { Session } from './session.js';

/** Even naming `localStorage` throws if the user has blocked it. */
const STORE: SessionStore = {
  getItem: (key) => localStorage.getItem(key),
  setItem: (key, value) => localStorage.setItem(key, value),
};

/** A document's key in the browser's storage is its ID after this prefix. */
const PREFIX = 'sameview/';

/**
 * The documents of one kind, such as `chain`, which the playground and the explorer share. The
 * first has the kind as its ID, and the others add the time at which they were opened, as in
 * `chain/1700000000000`. A document is only stored once it is edited.
 */
export class Documents {
  readonly #opened = new Map<string, DocumentHistory>();
  /** The document that this window shows. At first, it is the one that was edited last. */
  id: string;

  /** `start` is the first document until that is edited. */
  constructor(
    readonly kind: string,
    readonly start: Session,
  ) {
    this.id = this.ids.toSorted((a, b) => this.history(b).editedAt - this.history(a).editedAt)[0]!;
    window.addEventListener('beforeunload', (event) => {
      if ([...this.#opened.values()].some((it) => !it.isSaved)) event.preventDefault();
    });
  }

  get ids(): readonly string[] {
    const stored = storedKeys().filter((key) => key.startsWith(`${PREFIX}${this.kind}/`));
    const ids = stored.map((key) => key.slice(PREFIX.length));
    return [...new Set([this.kind, ...ids, ...this.#opened.keys()])].sort();
  }

  history(id = this.id, start = this.start): DocumentHistory {
    if (!this.#opened.has(id)) this.#opened.set(id, new DocumentHistory(STORE, PREFIX + id, start));
    return this.#opened.get(id)!;
  }

  title(id: string): string {
    const { line, files } = this.history(id).current;
    const names = Object.keys(files);
    const name = names.find((it) => line.includes(it)) ?? names[0] ?? line;
    const [, time] = id.split('/');
    return time ? `${name} (${new Date(Number(time)).toLocaleString()})` : name;
  }

  open(session: Session): void {
    // Windows that are restored together can open their links in the same millisecond.
    this.id = `${this.kind}/${Date.now() + Math.random()}`;
    this.history(this.id, session);
  }

  /** Deletes the current document if the user confirms that, and returns whether they did. */
  delete(): boolean {
    if (!confirm(`Delete ${this.title(this.id)}? This cannot be undone.`)) return false;
    if (storedKeys().length > 0) localStorage.removeItem(PREFIX + this.id);
    this.#opened.delete(this.id);
    this.id = this.kind;
    return true;
  }
}

function storedKeys(): readonly string[] {
  try {
    return Object.keys(localStorage);
  } catch {
    return [];
  }
}
