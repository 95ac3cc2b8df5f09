import type { Editor, ErrorMark } from '../../../editor/editor.js';
import type { ChainOptions } from '../../editable-text.js';
import { type Child, each, fill, h } from '../dom.js';
import { textButton } from '../widgets/controls.js';
import { save } from '../widgets/download.js';
import { ChainBuilder } from './chain-builder.js';

/** A diagnostic or note about a location in a file. */
export interface FileRemark extends ErrorMark {
  readonly file: string;
}

/**
 * The editor of the playground and the explorer: a text with its buttons and its errors and, for a
 * chain, the board that builds it. The page lays these out, and checks and stores the text.
 */
export class SourceEditor {
  readonly download = textButton('Download', () =>
    save(this.file, new Blob([this.editor.text], { type: 'application/octet-stream' })),
  );
  readonly undo = textButton('Undo', () => this.editor.history.undo());
  readonly redo = textButton('Redo', () => this.editor.history.redo());
  readonly buttons = [this.download, h('span', { class: 'group' }, this.undo, this.redo)];
  readonly #remarks = h('ul', { class: 'remarks', 'aria-live': 'polite' });
  readonly body: Child;
  readonly builder: ChainBuilder;
  file = '';

  /** `options` gives the argument of `ChainBuilder.show`, and `openChain` gets a new text. */
  constructor(
    readonly editor: Editor,
    options: () => ChainOptions | string | undefined,
    openChain: (text: string) => void,
  ) {
    const keys = 'Tab indents. To leave the editor, press Escape and then Tab.';
    this.body = [editor.element, h('p', { class: 'editor-keys minor' }, keys), this.#remarks];
    this.builder = new ChainBuilder(editor, openChain);
    editor.onUpdate = () => this.builder.show(options());
  }

  open(file: string, text: string): void {
    this.file = file;
    this.builder.clear();
    this.editor.open(file, text);
  }

  /** Marks the errors in the open file, and lists those of all files, each with its fix first. */
  mark(remarks: readonly FileRemark[], showFile?: (file: string) => void): void {
    const goTo = (remark: FileRemark): void => {
      if (remark.file !== this.file) showFile?.(remark.file);
      this.mark(remarks, showFile);
      this.editor.goTo(remark);
    };
    this.editor.mark(remarks.filter(({ file }) => file === this.file));
    const items = remarks.map((it) => [
      textButton(`${it.file === this.file ? 'Line' : `${it.file}, line`} ${it.line}`, () =>
        goTo(it),
      ),
      h('span', {}, it.hint && h('strong', {}, `Hint: ${it.hint}\n`), it.message),
    ]);
    fill(this.#remarks, each('li', items));
  }
}
