import { describeNextStep } from '../../../proof/next/describe.js';
import type { NextStep } from '../../../proof/next/next-step.js';
import { fitsText } from '../../../support/input/fix.js';
import type { Editor } from '../../editor/editor.js';
import { fill, h, set } from '../dom.js';
import { textButton } from '../widgets/controls.js';

/**
 * The open goals of an unfinished chain. Its one button first asks for the next line and then
 * inserts it, and so keeps the keyboard's focus from line to line.
 */
export class GoalsPanel {
  readonly #button = textButton('', () => this.#act?.());
  readonly #line = h('code');
  readonly #goals = h('div', { class: 'goal-lines' });
  readonly element = h(
    'section',
    { class: 'goals', 'aria-label': 'What remains', 'aria-live': 'polite', hidden: true },
    this.#goals,
    h('div', { class: 'row' }, this.#button, this.#line),
  );
  #act: (() => void) | undefined;

  constructor(readonly editor: Editor) {}

  /** @param askForLine must lead to another call, in which `next` has its line */
  show(next: NextStep | undefined, askForLine?: () => void): void {
    set(this.element, 'hidden', next === undefined);
    if (next === undefined) {
      return;
    }

    const { text } = this.editor;
    const fix = next.fix && fitsText(next.fix, text) ? next.fix : undefined;
    const insert = (): void => {
      // The line was only checked in this text.
      if (fix && this.editor.text === text) {
        this.editor.applyEdits(fix.edits);
        this.editor.moveToEndOf(fix.lines.at(-1)?.line ?? this.editor.line);
      }
    };
    this.#act = fix ? insert : askForLine;

    fill(this.#goals, describeNextStep(next).map(goalLine));
    fill(this.#line, fix?.lines.map((line) => line.text).join('\n'));
    fill(this.#button, fix ? 'Insert' : 'Show next line');
    set(this.#button, 'hidden', this.#act === undefined);
  }
}

/** Puts the branch of the goal tree in a column of its own, so that the text wraps next to it. */
function goalLine(line: string): HTMLElement {
  const textStart = line.search(/[^ └]/);
  return h('p', {}, h('span', {}, line.slice(0, textStart)), line.slice(textStart));
}
