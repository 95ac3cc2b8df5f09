import type { Diagnostic, Fix } from '../../../support/input/diagnostic.js';
import { fitsText } from '../../../support/input/fix.js';
import type { ChainOptions } from '../../editable-text.js';
import { openEndOf } from '../../editing/draft.js';
import type { Editor, ErrorMark } from '../../editor/editor.js';
import type { DocumentHistory } from '../../editor/store/document-history.js';
import type { Documents } from '../../editor/store/documents.js';
import { type Child, each, fill, h, set } from '../dom.js';
import type { BoardView } from '../widgets/board-view.js';
import { menu, textButton } from '../widgets/controls.js';
import { save } from '../widgets/download.js';
import { ChainBuilder } from './chain-builder.js';

/** A diagnostic or note about a location in a file. */
export interface FileRemark extends ErrorMark {
  readonly file: string;
  readonly isNote?: boolean;
  readonly code?: string;
  readonly fix?: Fix | undefined;
  /** Set if a fix is only searched for on request. */
  readonly findFix?: (() => Promise<Diagnostic>) | undefined;
}

/**
 * The editor of the playground and the explorer: a text with its buttons and its errors and, for a
 * chain, the board that builds it. The page lays these out, and checks and stores the text.
 */
export class SourceEditor {
  readonly download = textButton('Download', () =>
    save(this.file, new Blob([this.editor.text], { type: 'application/octet-stream' })),
  );
  readonly #undo = textButton('Undo', () => this.editor.history.undo());
  readonly #redo = textButton('Redo', () => this.editor.history.redo());
  readonly buttons = [this.download, h('span', { class: 'group' }, this.#undo, this.#redo)];
  readonly #remarks = h('ul', { class: 'remarks', 'aria-live': 'polite' });
  readonly #notice = h('p', { class: 'notice', role: 'status' });
  readonly #signs = h(
    'div',
    { class: 'signs row', role: 'group', 'aria-label': 'Insert a sign' },
    [...SIGNS].map((sign) => textButton(sign, () => this.editor.insert(sign))),
  );
  readonly body: Child;
  readonly builder: ChainBuilder;
  file = '';

  /** `options` gives the argument of `ChainBuilder.show`, and `openChain` gets a new text. */
  constructor(
    readonly editor: Editor,
    View: typeof BoardView,
    options: () => ChainOptions | string | undefined,
    openChain: (text: string) => void,
  ) {
    const keys = 'Tab indents. To leave the editor, press Escape and then Tab.';
    const help = h('p', { class: 'editor-keys minor' }, keys);
    this.body = [this.#notice, this.#signs, editor.element, help, this.#remarks];
    this.builder = new ChainBuilder(editor, View, openChain);
    editor.onUpdate = () => {
      this.builder.show(options());
      set(this.#signs, 'hidden', options() === undefined);
    };
  }

  open(file: string, text: string): void {
    this.file = file;
    this.editor.open(file, text);
    this.builder.showGoals(undefined);
  }

  /** Moves the cursor to the end of an unfinished chain. Returns false for any other text. */
  goToOpenEnd(): boolean {
    const end = this.builder.draft && openEndOf(this.builder.draft);
    if (end) this.editor.moveToEndOf(end.at.line);
    return end !== undefined;
  }

  /** Shows what can be undone, and the `notices` unless the work is not saved. */
  showHistory(history: DocumentHistory, notices: readonly (string | undefined)[] = []): void {
    set(this.#undo, 'aria-disabled', String(!history.canUndo));
    set(this.#redo, 'aria-disabled', String(!history.canRedo));
    this.tell(history.isSaved ? notices.join(' ').trim() : NOT_SAVED);
  }

  /** Shows a sentence until the next change. */
  tell(words: Child): void {
    this.#keepingBoardStill(() => fill(this.#notice, words || undefined));
  }

  /** Marks the errors in the open file, and lists those of all files, each with its hint first. */
  mark(remarks: readonly FileRemark[], showFile?: (file: string) => void): void {
    const goTo = (remark: FileRemark): void => {
      if (remark.file !== this.file) showFile?.(remark.file);
      this.mark(remarks, showFile);
      this.editor.goTo(remark);
    };
    this.editor.mark(remarks.filter(({ file }) => file === this.file));
    this.builder.showFault(remarks.find((it) => it.file === this.file && !it.isNote));
    const items = remarks.map((it) => [
      textButton(`${it.file === this.file ? 'Line' : `${it.file}, line`} ${it.line}`, () =>
        goTo(it),
      ),
      h(
        'span',
        {},
        it.hint && h('strong', {}, `Hint: ${it.hint}\n`),
        it.message,
        it.code && [' ', h('small', {}, `(${it.code})`)],
      ),
      it.file === this.file ? this.#fixButton(it, remarks) : undefined,
    ]);
    this.#keepingBoardStill(() => fill(this.#remarks, each('li', items)));
  }

  /** On a phone, errors and notices are above the board, which must stay under the finger. */
  #keepingBoardStill(change: () => void): void {
    const board = this.builder.element;
    const before = board.getBoundingClientRect().top;
    change();

    if (board.matches(':hover, :focus-within')) {
      board.closest('.workbench')?.scrollBy(0, board.getBoundingClientRect().top - before);
    }
  }

  /** A fix was only tried on the text that had the error, so it is not applied to any other. */
  #fixButton(remark: FileRemark, remarks: readonly FileRemark[]): HTMLElement | undefined {
    const { fix, findFix } = remark;
    const { text } = this.editor;
    // The text may have changed while the playground was checking it.
    if (fix && fitsText(fix, text)) {
      const apply = (): void => {
        if (this.editor.text === text) this.editor.applyEdits(fix.edits);
      };
      return textButton('Apply fix', apply, { title: fix.lines.map((it) => it.text).join('\n') });
    }
    return (
      findFix &&
      textButton('Find a fix', async () => {
        const found = await findFix();
        if (this.editor.text !== text) return;
        const searched = { ...remark, hint: found.hint, fix: found.fix, findFix: undefined };
        this.mark(remarks.with(remarks.indexOf(remark), searched));
        if (!found.fix) this.tell('No small edit was found that fixes this error.');
      })
    );
  }
}

/** The signs of a chain that most keyboards lack. */
const SIGNS = '~≈αβ…≤≠';

export const CHANGED_ELSEWHERE =
  'This document was changed in another window. Undo takes that change back.';

const NOT_SAVED = 'This browser does not save your work here. Download it before you leave.';

/** A menu of these documents, in which the current one is ticked. */
export function documentMenu(
  documents: Documents,
  ids: readonly string[],
  choose: (id: string) => void,
): HTMLElement {
  const title = (id: string): string => `${id === documents.id ? '✓ ' : ''}${documents.title(id)}`;
  return menu('Documents', 'Documents', ids, title, choose);
}

/** All that is shown for a link without a document. `href` leads to the editor. */
export function missingDocument(href: string): HTMLElement {
  return h(
    'main',
    { class: 'no-document' },
    h('strong', {}, 'This link’s document is missing'),
    h('p', {}, 'The link is incomplete, or its document is stored in another browser.'),
    h('a', { href }, 'Open the editor'),
  );
}
