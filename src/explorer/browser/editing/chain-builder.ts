import { type Board, handleName } from '../../../draw/board/board.js';
import { minimumSize } from '../../../draw/board/board-size.js';
import { formatNumbered } from '../../../model/notation/notation.js';
import type { NextStep } from '../../../proof/next/next-step.js';
import { TextWriter } from '../../../proof/write/text-writer.js';
import { readableText } from '../../../support/input/bytes.js';
import type { Position } from '../../../support/input/diagnostic.js';
import type { ChainOptions } from '../../editable-text.js';
import {
  afterTap,
  type Draft,
  type DraftStep,
  failuresLeft,
  openEndOf,
  readDraft,
} from '../../editing/draft.js';
import { instanceAt } from '../../editing/instance.js';
import { goalOf } from '../../editing/status.js';
import {
  goalCue,
  promptFor,
  stillBoard,
  tappableBoard,
  withStep,
} from '../../editing/step-board.js';
import type { Editor } from '../../editor/editor.js';
import { type Child, fill, h, set } from '../dom.js';
import type { BoardView } from '../widgets/board-view.js';
import { textButton } from '../widgets/controls.js';
import { GoalsPanel } from './goals-panel.js';

/** The maximum number of processes, and of rounds, whose messages a finger can tell apart. */
const MAX_SIZE = 8;

/** The maximum number of characters that are quoted from a line with an error. */
const MAX_QUOTED = 80;

/** The sign of a step and its witness, in the plain notation. */
const SIGN = /^[~≈](p\d+)?(?=\s)/;

const NO_START = 'To tap, begin with three lines such as “sameview/chain 1”, “n=3 f=1” and “000”.';
const TOO_LARGE = `The diagram is limited to ${MAX_SIZE} processes and ${MAX_SIZE} rounds.`;

/**
 * The execution at the editor's cursor, as a board on which a tap writes the next line. The text is
 * the only state, so typing, tapping and undoing cannot disagree.
 */
export class ChainBuilder {
  readonly #facts = h('dl');
  readonly #view: BoardView;
  readonly #prompt = h('p', { 'aria-live': 'polite' });
  readonly #choices = h('div', { class: 'row', role: 'group', 'aria-label': 'Witness' });
  readonly #empty = textButton('Start empty', () => this.#startEmpty());
  readonly #goals: GoalsPanel;
  readonly element: HTMLElement;
  #tap: ((name: string | undefined) => void) | undefined;
  /** What the draft was read from, so that moving the cursor does not read it again. */
  #key: string | undefined;
  #options: ChainOptions | string | undefined;
  /** The false instance in the current text, once the check has found one. */
  #fault: Position | undefined;
  /** The open goals, and the text that they were planned for. */
  #plan: { readonly next: NextStep; readonly text: string } | undefined;
  /** The step on the board, if that can be tapped. */
  #step: DraftStep | undefined;
  #job = 0;
  draft: Draft | undefined;

  /** `open` is called with the text of a new chain. */
  constructor(
    readonly editor: Editor,
    View: typeof BoardView,
    readonly open: (text: string) => void,
  ) {
    this.#view = new View((name) => this.#tap?.(name));
    this.#goals = new GoalsPanel(editor);
    this.element = h(
      'section',
      { class: 'builder', 'aria-label': 'Build the chain', hidden: true },
      h('div', { class: 'row' }, this.#facts, this.#empty),
      h('div', { class: 'board-scroller' }, this.#view.element),
      this.#prompt,
      this.#choices,
      this.#goals.element,
    );
  }

  /** A string is the reason why the text cannot be tapped. Undefined means that it is no chain. */
  show(options: ChainOptions | string | undefined): void {
    set(this.element, 'hidden', options === undefined);
    const key = options && JSON.stringify(options) + this.editor.text;
    if (key !== this.#key) {
      this.draft = typeof options === 'object' ? readDraft(this.editor.text, options) : undefined;
      this.#fault = undefined;
    }
    this.#key = key;
    this.#options = options;
    this.#job++;
    set(this.element, 'data-still', this.draft?.hasStatements);
    const { draft } = this;
    if (draft && Math.max(draft.model.n, draft.model.rounds) > MAX_SIZE) this.#disable(TOO_LARGE);
    else if (draft?.hasStatements) void this.#showInstance(options as ChainOptions);
    else if (!draft?.steps[0]) this.#disable(typeof options === 'string' ? options : NO_START);
    else if (draft.brokenLine !== undefined) this.#showBrokenLine(draft, draft.brokenLine);
    // With the cursor in the header, the index is -1, and the chain is continued at its end.
    else
      this.#showStep(
        draft,
        draft.steps.findLastIndex(({ at }) => at.line <= this.editor.line),
      );
  }

  /** Takes the result of checking the whole text, which is the position of any first error. */
  showFault(at: Position | undefined): void {
    this.#fault = at && { variables: {}, ...at };
    const { draft } = this;
    if (draft === undefined) return;
    this.draft = { ...draft, isErrorFree: at === undefined };

    // Any other board stays as it is under the pointer.
    const showsFinishedEnd = this.#step === draft.steps.at(-1) && !openEndOf(draft);
    if (draft.hasStatements || showsFinishedEnd) this.show(this.#options);
  }

  /**
   * Lists the open goals below the board, and marks the next one on it.
   * @param askForLine must lead to another call, in which `next` has its line
   */
  showGoals(next: NextStep | undefined, askForLine?: () => void): void {
    this.#goals.show(next, askForLine);
    this.#plan = next && { next, text: this.editor.text };
    this.#markGoal();
  }

  #disable(reason: string | undefined): void {
    this.#tap = undefined;
    this.#step = undefined;
    set(this.#view.element, 'hidden', true);
    fill(this.#prompt, reason);
    fill(this.#facts);
    fill(this.#choices);
  }

  /** Statements cannot be tapped, so the board shows the false instance, or one at the cursor. */
  async #showInstance(options: ChainOptions): Promise<void> {
    const job = this.#job;
    const at = this.#fault ?? { line: this.editor.line, column: 1 };
    const shown = await instanceAt(this.editor.text, options, at);
    if (job !== this.#job) return;
    this.#disable(shown?.words);
    if (shown) this.#draw(shown.board, [shown.fact]);
  }

  /** Quotes a line that gives no execution, and shows the execution from which it continues. */
  #showBrokenLine(draft: Draft, line: number): void {
    const text = this.editor.text.split('\n')[line - 1] ?? '';
    const facts = [[`Line ${line}`, text.trim().slice(0, MAX_QUOTED)]];
    const before = draft.steps.findLast(({ at }) => at.line <= line);
    const words = `Fix the error on line ${line} to continue.`;
    this.#disable(before ? `${words} The diagram shows line ${before.at.line}.` : words);
    if (before) this.#draw(stillBoard(draft, before), facts);
    else this.#showFacts(facts);
  }

  #showFacts(facts: readonly (readonly string[])[]): void {
    fill(
      this.#facts,
      facts.map(([name, it]) => h('div', {}, h('dt', {}, name), h('dd', {}, it))),
    );
  }

  #draw(board: Board, facts: readonly (readonly string[])[]): void {
    this.#showFacts(facts);
    const { width, height } = minimumSize(board);
    set(this.#view.element, 'hidden', false);
    this.#view.element.style.cssText = `min-width: ${width}em; height: ${height}em`;
    this.#view.show(board);
  }

  #markGoal(): void {
    const next = this.#plan?.text === this.editor.text ? this.#plan.next : undefined;
    this.#view.showCue(next && this.#step && goalCue(this.#step, next));
  }

  #showStep(draft: Draft, index: number): void {
    const { model, first, steps } = draft;
    const step = steps.at(index)!;
    const { execution, at } = step;
    const before = steps.slice(0, index).at(-1)?.execution;
    const facts = [
      [`Line ${at.line}`, formatNumbered(execution, first)],
      ['Goal', goalOf(model, formatNumbered(steps[0]!.execution, first))],
      failuresLeft(model, execution),
    ];
    const { words, isMarked } = promptFor(draft, step, before);
    fill(this.#prompt, words);
    const hadFocus = this.#choices.contains(document.activeElement);
    fill(this.#choices, before && this.#witnessButtons(step, first));
    if (hadFocus) this.#choices.querySelector<HTMLElement>('[aria-pressed=true]')?.focus();
    const board = tappableBoard(draft, step, isMarked ? before : undefined);
    this.#step = step;
    this.#draw(board, facts);
    this.#markGoal();
    this.#tap = (name) => {
      const handle = board.handles!.find((it) => handleName(it) === name);
      const next = handle && afterTap(draft, execution, handle);
      if (typeof next === 'string') {
        fill(this.#prompt, `The model does not allow that: ${next}.`);
        this.#view.show(board, 'shake');
        this.#markGoal();
      } else if (next) this.editor.rewrite(at.line, (line) => withStep(line, draft, index, next));
    };
  }

  #witnessButtons({ execution, at }: DraftStep, first: number): Child {
    const line = this.editor.text.split('\n')[at.line - 1]!;
    const [head, tail] = [line.slice(0, at.column - 1), line.slice(at.column - 1)];
    const [written] = SIGN.exec(tail) ?? [];
    const choice = (title: string, sign: string): HTMLElement => {
      const write = (): void => this.editor.rewrite(at.line, () => head + tail.replace(SIGN, sign));
      return textButton(title, write, { 'aria-pressed': String(sign === written) });
    };
    const names = execution.inputs.map((_, p) => `p${p + first}`);
    return written && ['Witness', names.map((it) => choice(it, `~${it}`)), choice('≈ Gap', '≈')];
  }

  #startEmpty(): void {
    const { model = { n: 3, f: 1, rounds: 1 }, first } = this.draft ?? {};
    const writer = new TextWriter(first);
    writer.begin(model);
    this.open(`${readableText(writer.take())}${'0'.repeat(model.n)}\n`);
  }
}
