import { defaultKeymap, indentWithTab } from '@codemirror/commands';
import {
  bracketMatching,
  forceParsing,
  HighlightStyle,
  indentOnInput,
  syntaxHighlighting,
} from '@codemirror/language';
import { type Diagnostic as Mark, setDiagnostics } from '@codemirror/lint';
import { Compartment, EditorState, type Extension, type Text } from '@codemirror/state';
import { EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { FixEdit } from '../../support/input/diagnostic.js';
import { indentedWrapping } from './wrapping.js';

/** An error to mark in the text. Lines and columns count from 1. */
export interface ErrorMark {
  readonly line: number;
  readonly column: number;
  readonly message: string;
  /** How to fix the error. */
  readonly hint?: string | undefined;
}

/** An undo history that the editor's owner keeps. */
export interface UndoHistory {
  undo(): void;
  redo(): void;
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
  /** Called after the text has changed or the cursor has moved, for whatever reason. */
  onUpdate: (() => void) | undefined;
  #isProgrammaticEdit = false;

  /**
   * `changed` is called for the user's edits, but not for programmatic ones. `languageOf` selects
   * the language for a file name.
   */
  constructor(
    readonly changed: (text: string, isTyped: boolean) => void,
    readonly languageOf: (name: string) => Extension,
    readonly history: UndoHistory,
  ) {
    this.element.className = 'editor';
    const root = this.element.attachShadow({ mode: 'open' });
    const state = EditorState.create({
      extensions: [
        lineNumbers(),
        undoKeys(history),
        bracketMatching(),
        indentOnInput(),
        highlightActiveLine(),
        // Escape, then Tab, leaves the editor.
        keymap.of([{ key: 'Enter', run: finishParsing }, ...defaultKeymap, indentWithTab]),
        indentedWrapping,
        appearance,
        this.#language.of([]),
        this.#label.of([]),
        EditorView.updateListener.of(({ docChanged, selectionSet, transactions }) => {
          const isTyped = !transactions.some((it) => it.isUserEvent('rewrite'));
          if (docChanged && !this.#isProgrammaticEdit) this.changed(this.text, isTyped);
          if (docChanged || selectionSet) this.onUpdate?.();
        }),
      ],
    });
    this.#view = new EditorView({ state, parent: root, root });
    // An error message below a short editor would otherwise cover the line that it is about.
    new ResizeObserver(() => this.#view.dispatch({ scrollIntoView: true })).observe(this.element);
  }

  get text(): string {
    return this.#view.state.doc.toString();
  }

  /** The line that the cursor is on, counted from 1. */
  get line(): number {
    const { doc, selection } = this.#view.state;
    return doc.lineAt(selection.main.head).number;
  }

  /**
   * Edits a line for the user, as one undo step, and puts the cursor after it. The editor does not
   * take the focus, which would open a phone's keyboard. An empty result removes the line.
   */
  rewrite(line: number, edit: (text: string) => string): void {
    const { from: start, to, text } = this.#view.state.doc.line(line);
    const insert = edit(text);
    const from = insert === '' ? Math.max(0, start - 1) : start;
    this.#view.dispatch({
      changes: { from, to, insert },
      selection: { anchor: from + insert.length },
      scrollIntoView: true,
      userEvent: 'rewrite',
    });
  }

  /** Applies a fix for the user, as one undo step. */
  applyEdits(edits: readonly FixEdit[]): void {
    const changes = edits.map(({ line, column, length, text }) => {
      const from = this.#view.state.doc.line(line).from + column - 1;
      return { from, to: from + length, insert: text };
    });
    const selection = { anchor: changes[0]!.from };
    this.#view.dispatch({ changes, selection, scrollIntoView: true, userEvent: 'rewrite' });
  }

  /** Types a text at the cursor. */
  insert(text: string): void {
    this.#view.dispatch(this.#view.state.replaceSelection(text), { scrollIntoView: true });
    this.#view.focus();
  }

  /** Replaces the text. The extension of `name` selects the language. */
  open(name: string, text: string): void {
    this.#isProgrammaticEdit = true;
    this.#view.dispatch({
      changes: { from: 0, to: this.#view.state.doc.length, insert: text },
      selection: { anchor: 0 },
      scrollIntoView: true,
      effects: [
        this.#language.reconfigure(this.languageOf(name)),
        this.#label.reconfigure(
          EditorView.contentAttributes.of({ 'aria-label': name, tabindex: '0' }),
        ),
      ],
    });
    this.#isProgrammaticEdit = false;
    this.mark([]);
  }

  /** Changes only the part of the text that differs, and puts the cursor after it. */
  update(text: string): void {
    const old = this.text;
    if (text === old) return;
    let from = 0;
    while (from < old.length && old[from] === text[from]) from++;
    let suffixLength = 0;
    const shortest = Math.min(old.length, text.length);
    while (
      from + suffixLength < shortest &&
      old.at(-1 - suffixLength) === text.at(-1 - suffixLength)
    )
      suffixLength++;
    const insert = this.#view.state.toText(text.slice(from, text.length - suffixLength));
    this.#isProgrammaticEdit = true;
    this.#view.dispatch({
      changes: { from, to: old.length - suffixLength, insert },
      selection: { anchor: from + insert.length },
      scrollIntoView: true,
    });
    this.#isProgrammaticEdit = false;
  }

  /** Replaces all error marks. */
  mark(errors: readonly ErrorMark[]): void {
    const { doc } = this.#view.state;
    const marks = errors.map((it): Mark => ({ ...rangeOf(doc, it), severity: 'error', ...it }));
    this.#view.dispatch(setDiagnostics(this.#view.state, marks));
  }

  /** Moves the cursor to the end of a line, without taking the focus. */
  moveToEndOf(line: number): void {
    const anchor = this.#view.state.doc.line(line).to;
    this.#view.dispatch({ selection: { anchor }, scrollIntoView: true });
  }

  /** Moves the cursor to an error and scrolls it into view. */
  goTo(error: ErrorMark): void {
    const { from } = rangeOf(this.#view.state.doc, error);
    this.#view.dispatch({ selection: { anchor: from }, scrollIntoView: true });
    this.#view.focus();
  }
}

function undoKeys(undoHistory: UndoHistory): Extension {
  const command = (direction: keyof UndoHistory) => (): boolean => {
    undoHistory[direction]();
    return true;
  };
  const [back, forward] = [command('undo'), command('redo')];
  return [
    keymap.of([
      { key: 'Mod-z', run: back },
      { key: 'Mod-y', run: forward },
      { key: 'Mod-Shift-z', run: forward },
    ]),
    // The browser's own menus send these events.
    EditorView.domEventHandlers({
      beforeinput: ({ inputType }) =>
        (inputType === 'historyUndo' && back()) || (inputType === 'historyRedo' && forward()),
    }),
  ];
}

/** The range of the word at a position or, at the end of a line, of the preceding character. */
function rangeOf(doc: Text, { line, column }: ErrorMark): { from: number; to: number } {
  const { from, text } = doc.line(Math.min(Math.max(line, 1), doc.lines));
  const start = Math.min(column - 1, text.length);
  const [word = ''] = /^\S+/.exec(text.slice(start)) ?? [];
  if (word === '') return { from: from + Math.max(0, start - 1), to: from + start };
  return { from: from + start, to: from + start + word.length };
}

const highlighting = HighlightStyle.define([
  { tag: tags.comment, color: 'var(--dim)', fontStyle: 'italic' },
  { tag: [tags.keyword, tags.operatorKeyword], color: 'var(--accent)', fontWeight: '600' },
  { tag: [tags.typeName, tags.labelName], color: 'var(--accent)' },
  { tag: [tags.function(tags.definition(tags.variableName)), tags.className], fontWeight: '600' },
  { tag: [tags.string, tags.number, tags.bool, tags.null], color: 'var(--bad)' },
]);

/** Inherits the page's colours, in both light and dark mode. */
const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--sv-ink)', backgroundColor: 'var(--sv-paper)' },
  '&.cm-focused': { outline: '2px solid var(--accent)', outlineOffset: '-2px' },
  '.cm-scroller': { fontFamily: 'var(--mono)', fontSize: '13.5px', lineHeight: '1.55' },
  '.cm-content': { caretColor: 'var(--sv-ink)', padding: '0.6rem 0' },
  '.cm-gutters': { backgroundColor: 'transparent', color: 'var(--dim)', border: 'none' },
  '.cm-activeLine': { backgroundColor: 'var(--soft)' },
  '.cm-line:has(.cm-lintRange-error, .cm-lintPoint-error)': {
    backgroundColor: 'color-mix(in srgb, var(--bad) 9%, var(--sv-paper))',
    boxShadow: 'inset 3px 0 var(--bad)',
  },
  '.cm-tooltip': {
    color: 'var(--sv-ink)',
    backgroundColor: 'var(--sv-paper)',
    border: '1px solid var(--edge)',
    maxWidth: '36rem',
  },
  '.cm-diagnostic': { fontFamily: 'var(--sans)', padding: '0.4rem 0.6rem' },
});

const appearance: Extension = [theme, syntaxHighlighting(highlighting)];

/** How long a new line may wait for the parser, in milliseconds. */
const MAX_PARSE_MS = 1000;

/**
 * A new line is indented by the syntax tree, which lags behind the text on a busy machine. Returns
 * false, so that the key still has its usual effect.
 */
function finishParsing(view: EditorView): boolean {
  forceParsing(view, view.viewport.to, MAX_PARSE_MS);
  return false;
}
