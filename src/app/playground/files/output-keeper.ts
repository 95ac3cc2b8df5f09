import { save } from '../../../explorer/browser/widgets/download.js';
import type { DocumentHistory } from '../../../explorer/editor/store/document-history.js';
import { list } from '../../../support/text/list.js';
import { assignmentsIn, type DocumentVersion, type NamedText } from '../session.js';
import { filesBehindSheets, hasText, withHandedOut } from './handed-out.js';
import { type FinishedRun, newFiles, planOutput } from './written-files.js';

/** What the keeper needs from the page. */
export interface OutputPage {
  /** The history of the document on the screen. */
  history(): DocumentHistory;
  /** Changes the document without another run, and shows `news` if the browser has stored it. */
  change(next: DocumentVersion, news: string): void;
  /** Shows a button next to the result. */
  offer(label: string, accept: () => void): void;
  /** Says, next to the result, why something was not done. */
  reject(reason: string): void;
}

/** Saves the files that a command line writes, in its document and on the user's disk. */
export class OutputKeeper {
  /** Whether the user has asked to save the output of the version on the screen. */
  #isRequested = false;
  /** The texts that the user has on their disk, in case the browser does not store them. */
  readonly #downloaded = new Set<string>();

  constructor(readonly page: OutputPage) {}

  get #session(): DocumentVersion {
    return this.page.history().current;
  }

  /** Call this whenever another version is shown. */
  reset(): void {
    this.#isRequested = false;
  }

  /** Takes the command line as complete. Without a `run`, that holds for the one in progress. */
  request(run: FinishedRun | undefined): void {
    this.#isRequested = true;
    const confirmed: DocumentVersion = { ...this.#session, holdsOutput: false };
    if (this.#session.holdsOutput) this.page.history().amend(confirmed);
    if (run) this.handle(run);
  }

  /** Whether the document has everything that a run has written. */
  isSaved(run: FinishedRun): boolean {
    return newFiles(this.#session, run).length === 0 && this.page.history().isSaved;
  }

  /**
   * Adds the files that a run has written to the document, offers to, or says why it cannot.
   * `isAgreed` is set if the user has accepted the offer.
   */
  handle(run: FinishedRun, { isAgreed } = { isAgreed: false }): void {
    const session = this.#session;
    const files = newFiles(session, run);
    if (files.length === 0) return;

    const plan = planOutput(session, files, run);
    // A change erases the steps to redo, so after Undo it waits for a request.
    const isHeld = session.holdsOutput || this.page.history().canRedo;
    // Each run of --redraw replaces the exercise again, which a reload or Open must not do.
    const isWanted = this.#isRequested || !(isHeld || /\s--redraw\b/.test(session.line));
    if (plan.kind === 'too-large') {
      this.page.reject(plan.reason);
    } else if (isAgreed || (plan.kind === 'add' && isWanted)) {
      this.page.change(plan.next, savedNews(session, files));
    } else {
      this.page.offer(plan.action, () => this.handle(run, { isAgreed: true }));
    }
  }

  /** Downloads one of a run's files. A worksheet is withheld until its assignment is saved. */
  download(run: FinishedRun, name: string, bytes: Uint8Array): void {
    const needed = filesBehindSheets(this.#session, run);
    const own = needed.find(([path]) => path === name || path.endsWith(`/${name}`));
    if (own) this.#downloaded.add(own[1]);
    this.request(run);

    const unsaved = own ? [] : needed.filter(([, text]) => !this.#isSafe(text));
    if (unsaved.length > 0) {
      const names = list(unsaved.map(([path]) => path));
      this.page.reject(`The key of ${name} needs ${names}. Save or download that first.`);
      return;
    }

    if (!own) this.page.history().amendAll((version) => withHandedOut(version, needed));
    save(name, new Blob([bytes.slice()]));
  }

  #isSafe(text: string): boolean {
    const isStored = hasText(this.#session, text) && this.page.history().isSaved;
    return isStored || this.#downloaded.has(text);
  }
}

function savedNews(before: DocumentVersion, files: readonly NamedText[]): string {
  const saved = `Saved ${list(files.map(([name]) => name))} in this document.`;
  const added = { line: before.line, files: Object.fromEntries(files) };
  const isFirstAssignment = assignmentsIn(before).length === 0 && assignmentsIn(added).length > 0;
  const advice = 'To add students’ submissions, choose Open folder.';
  return isFirstAssignment ? `${saved} ${advice}` : saved;
}
