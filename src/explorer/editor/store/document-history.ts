import { isSameSession, type Session, sessionIn } from './session.js';

/** The part of `localStorage` that a history needs. Both methods may throw. */
export type SessionStore = Pick<Storage, 'getItem' | 'setItem'>;

interface Versions {
  /** Oldest first. */
  readonly past: readonly Session[];
  readonly current: Session;
  /** Nearest first. */
  readonly future: readonly Session[];
  readonly editedAt?: number | undefined;
}

/** Keystrokes are undone together unless there are this many milliseconds between them. */
const TYPING_PAUSE = 1000;

/** The maximum number of characters stored for a history. Browsers allow five million. */
const MAX_STORED = 500_000;

/**
 * A document's session (its command line and files) with its undo history, saved after every
 * change. Typing, tapping, renaming and resetting are all steps of this one history.
 */
export class DocumentHistory {
  #versions: Versions;
  /** What the store held when this window last used it. */
  #stored: string | null = null;
  #lastTyped = Number.NEGATIVE_INFINITY;
  /** False if the browser refused to store the last change. */
  isSaved = true;

  constructor(
    readonly store: SessionStore,
    readonly key: string,
    start: Session,
  ) {
    this.#versions = this.#readNew() ?? { past: [], current: start, future: [] };
  }

  get current(): Session {
    return this.#versions.current;
  }

  /** Every session that is current, or that Undo or Redo leads to. */
  get sessions(): readonly Session[] {
    return allIn(this.#versions);
  }

  get canUndo(): boolean {
    return this.#versions.past.length > 0;
  }

  get canRedo(): boolean {
    return this.#versions.future.length > 0;
  }

  get isEdited(): boolean {
    return this.canUndo || this.canRedo;
  }

  /** The time of the last change, as from `Date.now`, or 0 if none is known. */
  get editedAt(): number {
    return this.#versions.editedAt ?? 0;
  }

  /** Records a new session. `typedAt` is the time of the keystroke, if there was one. */
  change(session: Session, typedAt?: number): void {
    const { past, current } = this.#versions;
    if (isSameSession(session, current)) return;
    const isSameStep = typedAt !== undefined && typedAt - this.#lastTyped < TYPING_PAUSE;
    this.#save({ past: isSameStep ? past : [...past, current], current: session, future: [] });
    this.#lastTyped = typedAt ?? Number.NEGATIVE_INFINITY;
  }

  /** Replaces the current session without an undo step, for a change that is not an edit. */
  amend(session: Session): void {
    const lastTyped = this.#lastTyped;
    this.#versions = { ...this.#versions, current: session };
    if (this.isEdited) this.#save(this.#versions, this.editedAt);
    this.#lastTyped = lastTyped;
  }

  /** Like `amend`, for something that neither Undo nor Redo may take away. */
  amendAll(update: (session: Session) => Session): void {
    const { past, current, future } = this.#versions;
    this.#versions = { ...this.#versions, past: past.map(update), future: future.map(update) };
    this.amend(update(current));
  }

  undo(): void {
    const { past, current, future } = this.#versions;
    if (past.length === 0) return;
    this.#save({ past: past.slice(0, -1), current: past.at(-1)!, future: [current, ...future] });
  }

  redo(): void {
    const { past, current, future } = this.#versions;
    if (future.length === 0) return;
    this.#save({ past: [...past, current], current: future[0]!, future: future.slice(1) });
  }

  /** Takes over what another window has saved. Returns whether there was anything new. */
  catchUp(): boolean {
    // Work that the browser has refused to store exists only in this window.
    const other = this.isSaved ? this.#readNew() : undefined;
    if (other === undefined) return false;
    this.#versions = other;
    this.#lastTyped = Number.NEGATIVE_INFINITY;
    return true;
  }

  #save(versions: Versions, editedAt = Date.now()): void {
    // What another window has saved in the meantime becomes undo steps, so that it is not lost.
    const own = allIn(versions);
    const other = this.#readNew();
    const unseen = other ? allIn(other).filter((it) => !own.some((x) => isSameSession(it, x))) : [];
    this.#versions = { ...versions, past: [...versions.past, ...unseen], editedAt };
    this.#lastTyped = Number.NEGATIVE_INFINITY;
    try {
      const text = JSON.stringify(withinLimit(this.#versions));
      this.store.setItem(this.key, text);
      this.#stored = text;
      this.isSaved = true;
    } catch {
      this.isSaved = false;
    }
  }

  /** The stored history, unless this window has seen it before or it cannot be read. */
  #readNew(): Versions | undefined {
    try {
      const text = this.store.getItem(this.key);
      if (text === this.#stored) return undefined;
      this.#stored = text;
      const versions = JSON.parse(text ?? '') as Versions;
      return allIn(versions).every(sessionIn) ? versions : undefined;
    } catch {
      return undefined;
    }
  }
}

function allIn({ past, current, future }: Versions): readonly Session[] {
  return [...past, ...future, current];
}

function withinLimit({ past, future, ...rest }: Versions): Versions {
  return { ...rest, past: nearest(past.toReversed()).toReversed(), future: nearest(future) };
}

/** The first sessions that fit into half of the limit. The very first is always kept. */
function nearest(sessions: readonly Session[]): readonly Session[] {
  let size = 0;
  const end = sessions.findIndex((session) => {
    size += JSON.stringify(session).length;
    return size > MAX_STORED / 2;
  });
  return end < 0 ? sessions : sessions.slice(0, Math.max(1, end));
}
