import type { Execution } from '../../../kernel/model/execution.js';
import type { ProofLevel } from '../../../lower-bound/levels/level.js';
import { levelTitle } from '../../../lower-bound/levels/level-words.js';
import { count, groupedCount } from '../../../text/count.js';
import { DEFAULT_NAMES } from '../../../text/names.js';
import { levelPair, levelSentence } from '../../lesson/level.js';
import { alphaName } from '../../lesson/step-sentences.js';
import { textButton } from '../controls.js';
import { each, fill, h, set } from '../dom.js';
import { emphasised } from './emphasised.js';
import { PairView } from './pair-view.js';
import type { LessonStage, SceneView } from './stage.js';

/**
 * A lesson scene that unfolds the recursion of the lower-bound proof. To silence a process, the
 * proof drops its messages, and to drop a message unnoticed, it first silences the receiver from
 * the next round. A level is one such sub-proof. The scene shows its first and last executions, and
 * lists its parts for the reader to open.
 */
export class LevelsView implements SceneView {
  readonly #opened = h('ol', { class: 'opened', 'aria-label': 'Open levels' });
  readonly #parts = h('ol', { class: 'sub-proofs', 'aria-label': 'Parts of this level' });
  readonly #pair = new PairView(() => {});
  readonly #up = textButton('Go up', () => this.undo());
  readonly #down = textButton('', () => this.showMe());
  readonly content = [this.#opened, this.#parts, this.#pair.element, this.#pair.legend];
  readonly buttons = [this.#up, this.#down];
  #level: ProofLevel;

  /**
   * `savedPath` restores the reader's position. It has the index of the part opened at each level.
   */
  constructor(
    readonly whole: ProofLevel,
    savedPath: readonly string[],
    readonly stage: LessonStage,
  ) {
    this.#level = whole.descend(savedPath.map(Number));
  }

  open(): void {
    this.#go(this.#level);
  }

  /** Opens the suggested part for the reader, or starts again after the base case. */
  showMe(): void {
    this.#go(this.#level.isLink ? this.whole : this.#level.deeper);
  }

  undo(): void {
    this.#go(this.#level.parent ?? this.whole);
  }

  #go(level: ProofLevel): void {
    this.#level = level;
    this.stage.saveProgress(level.path.slice(1).map(({ index }) => String(index)));
    this.stage.say(levelSentence(level), level.isLink);
    set(this.#up, 'aria-disabled', String(level === this.whole));
    this.#down.textContent = level.isLink ? 'Replay' : 'Go deeper';
    this.#list(level.isLink ? level.parent! : level);
    this.#pair.show(levelPair(level));
  }

  /** Lists the levels around a sub-proof, and its parts. The focus stays in these lists. */
  #list(proof: ProofLevel): void {
    const hasFocus = [this.#opened, this.#parts].some((it) => it.contains(document.activeElement));
    const crumbs = proof.path.map((it) =>
      textButton(emphasised(levelTitle(it, DEFAULT_NAMES)), () => this.#go(it), {
        'aria-current': it === proof && 'true',
      }),
    );
    const parts = Array.from({ length: proof.size }, (_, i) => proof.part(i));
    const buttons = parts.map((it) => this.#button(it));
    const marked = buttons[(this.#level.isLink ? this.#level : proof.deeper).index]!;
    set(marked, this.#level.isLink ? 'aria-current' : 'data-deeper', 'true');
    const steps = parts.map((it, i) => [buttons[i], executionBox(it.last)]);
    fill(this.#opened, each('li', crumbs));
    fill(this.#parts, each('li', [executionBox(proof.first), ...steps]));
    if (hasFocus) marked.focus();
  }

  #button(part: ProofLevel): HTMLElement {
    const { isLink, links } = part;
    const content = [
      h('strong', {}, isLink ? '~' : '≈'),
      h('span', {}, emphasised(levelTitle(part, DEFAULT_NAMES))),
      h('small', {}, groupedCount(links, 'link')),
    ];
    return textButton(content, () => this.#go(part));
  }
}

function executionBox(run: Execution): HTMLElement {
  const name = alphaName(run);
  const words = name ? emphasised(name) : count(run.crashes.length, 'crash', 'crashes');
  return h(
    'div',
    { 'data-crash': !name },
    h('code', {}, run.inputs.join('')),
    h('span', {}, words),
  );
}
