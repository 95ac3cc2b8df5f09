import { type EditorState, type Extension, type Range, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';

/** How much further a continued line is indented than its beginning, in characters. */
const HANGING_INDENT = 2;

/** Longer texts are logs, which have no indentation to protect. */
const MAX_LINES = 5000;

/** Wraps long lines to the right of their indentation, which Python's readers must see. */
export const indentedWrapping: Extension = [
  EditorView.lineWrapping,
  StateField.define<DecorationSet>({
    create: indents,
    update: (old, { docChanged, state }) => (docChanged ? indents(state) : old),
    provide: (field) => EditorView.decorations.from(field),
  }),
];

function indents({ doc }: EditorState): DecorationSet {
  const lines: Range<Decoration>[] = [];
  for (let number = 1; number <= Math.min(doc.lines, MAX_LINES); number++) {
    const { from, text } = doc.line(number);
    const width = /^ */.exec(text)![0].length + HANGING_INDENT;
    const style = `padding-left: calc(6px + ${width}ch); text-indent: -${width}ch`;
    lines.push(Decoration.line({ attributes: { style } }).range(from));
  }
  return Decoration.set(lines);
}
