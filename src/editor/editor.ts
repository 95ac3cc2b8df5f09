import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import {
  bracketMatching,
  HighlightStyle,
  indentOnInput,
  syntaxHighlighting,
} from '@codemirror/language';
import { type Diagnostic as Mark, setDiagnostics } from '@codemirror/lint';
import { Compartment, EditorState, type Extension, type Text } from '@codemirror/state';
import { EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';

/** An error to mark in the text. Lines and columns count from 1. */
export interface Remark {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/**
 * A text editor. It uses a shadow tree so that its styles work even if the page's content security
 * policy blocks other style sheets.
 */
export class Editor {
  readonly element = document.createElement('div');
  readonly #language = new Compartment();
  readonly #label = new Compartment();
  readonly #view: EditorView;
  #isSilent = false;

  /**
   * `changed` is called for the user's edits, but not for programmatic ones. `languageOf` selects
   * the language for a file name.
   */
  constructor(
    readonly changed: (text: string) => void,
    readonly languageOf: (name: string) => Extension,
  ) {
    this.element.className = 'editor';
    const root = this.element.attachShadow({ mode: 'open' });
    const state = EditorState.create({
      extensions: [
        lineNumbers(),
        history(),
        bracketMatching(),
        indentOnInput(),
        highlightActiveLine(),
        // Escape, then Tab, leaves the editor.
        keymap.of([...defaultKeymap, ...historyKeymap, indentWithTab]),
        EditorView.lineWrapping,
        appearance,
        this.#language.of([]),
        this.#label.of([]),
        EditorView.updateListener.of(({ docChanged }) => {
          if (docChanged && !this.#isSilent) this.changed(this.text);
        }),
      ],
    });
    this.#view = new EditorView({ state, parent: root, root });
  }

  get text(): string {
    return this.#view.state.doc.toString();
  }

  /** Replaces the text. The extension of `name` selects the language. */
  open(name: string, text: string): void {
    this.#isSilent = true;
    this.#view.dispatch({
      changes: { from: 0, to: this.#view.state.doc.length, insert: text },
      selection: { anchor: 0 },
      effects: [
        this.#language.reconfigure(this.languageOf(name)),
        this.#label.reconfigure(
          EditorView.contentAttributes.of({ 'aria-label': name, tabindex: '0' }),
        ),
      ],
    });
    this.#isSilent = false;
    this.mark([]);
  }

  /** Replaces all error marks. */
  mark(remarks: readonly Remark[]): void {
    const { doc } = this.#view.state;
    const marks = remarks.map((it): Mark => ({ ...rangeOf(doc, it), severity: 'error', ...it }));
    this.#view.dispatch(setDiagnostics(this.#view.state, marks));
  }

  /** Moves the cursor to a remark and scrolls it into view. */
  goTo(remark: Remark): void {
    const { from } = rangeOf(this.#view.state.doc, remark);
    this.#view.dispatch({ selection: { anchor: from }, scrollIntoView: true });
    this.#view.focus();
  }
}

/** The range of the word at a position or, at the end of a line, of the preceding character. */
function rangeOf(doc: Text, { line, column }: Remark): { from: number; to: number } {
  const { from, text } = doc.line(Math.min(Math.max(line, 1), doc.lines));
  const start = Math.min(column - 1, text.length);
  const [word = ''] = /^\S+/.exec(text.slice(start)) ?? [];
  if (word === '') return { from: from + Math.max(0, start - 1), to: from + start };
  return { from: from + start, to: from + start + word.length };
}

const words = HighlightStyle.define([
  { tag: tags.comment, color: 'var(--dim)', fontStyle: 'italic' },
  { tag: [tags.keyword, tags.operatorKeyword], color: 'var(--accent)', fontWeight: '600' },
  { tag: [tags.typeName, tags.variableName], color: 'var(--accent)' },
  { tag: [tags.string, tags.number], color: 'var(--bad)' },
]);

/** Inherits the page's colours, in both light and dark mode. */
const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--sv-ink)', backgroundColor: 'var(--sv-paper)' },
  '&.cm-focused': { outline: '2px solid var(--accent)', outlineOffset: '-2px' },
  '.cm-scroller': { fontFamily: 'var(--mono)', fontSize: '13.5px', lineHeight: '1.55' },
  '.cm-content': { caretColor: 'var(--sv-ink)', padding: '0.6rem 0' },
  '.cm-gutters': { backgroundColor: 'transparent', color: 'var(--dim)', border: 'none' },
  '.cm-activeLine': { backgroundColor: 'var(--soft)' },
  '.cm-tooltip': {
    color: 'var(--sv-ink)',
    backgroundColor: 'var(--sv-paper)',
    border: '1px solid var(--edge)',
    maxWidth: '36rem',
  },
  '.cm-diagnostic': { fontFamily: 'var(--sans)', padding: '0.4rem 0.6rem' },
});

const appearance: Extension = [theme, syntaxHighlighting(words)];
