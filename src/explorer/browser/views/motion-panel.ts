import type { Figure } from '../../../draw/layout/figure.js';
import { algorithmDecisions, forcedDecisions, type ShownDecisions } from '../../views/decisions.js';
import { linkSentence } from '../../views/step-words.js';
import { each, h } from '../dom.js';
import type { ChainContext, Panel, ShownLink } from '../proof/panel.js';
import { BoardView } from '../widgets/board-view.js';

/** The largest model whose board is still readable. */
const MAX_DRAWN = { n: 8, rounds: 5 } as const;

export function motionPanel(page: ChainContext): Panel | undefined {
  const { n, rounds } = page.chain.model;
  if (n > MAX_DRAWN.n || rounds > MAX_DRAWN.rounds || rounds === 0) return undefined;
  return new MotionView(page);
}

/**
 * A single diagram that animates from link to link as the position changes. Changes are orange and
 * witnesses are blue. The first execution's decision carries through the chain.
 */
class MotionView implements Panel {
  readonly name = 'motion';
  readonly title = 'Animation';
  readonly hasViewer = true;
  readonly #board = new BoardView();
  readonly #choice = h('select', { onchange: () => this.#draw() }, each('option', ['0', '1']));
  readonly element: HTMLElement;
  #link: ShownLink | undefined;

  constructor(readonly page: ChainContext) {
    const { subject } = page;
    const isOpen = subject.kind === 'generated' && subject.algorithm === undefined;
    const words = 'Suppose that in the first execution all processes decide ';
    const choice = isOpen ? h('label', { class: 'choice' }, words, this.#choice) : undefined;
    const picture = [this.#board.element, this.#board.legend];
    this.element = h('section', { class: 'motion' }, ...picture, choice);
  }

  show(link: ShownLink): void {
    this.#link = link;
    this.#draw();
  }

  figure(): Figure {
    return this.#board.figure(linkSentence(this.#link!));
  }

  #draw(): void {
    if (this.#link === undefined) return;
    const { isLink, comparison, process, names } = this.#link;
    const marks = isLink ? 'step' : 'none';
    this.#board.show({ comparison, marks, names, viewer: process, ...this.#decisions(this.#link) });
  }

  #decisions({ after, witness, stop }: ShownLink): ShownDecisions {
    const { execution, index } = after;
    const { subject, chain } = this.page;
    if (subject.kind === 'given' || stop?.kind === 'limit')
      return { decisions: execution.inputs.map(() => '?') };
    if (subject.algorithm !== undefined)
      return algorithmDecisions(subject.algorithm, execution, index, witness, this.page.names);
    // The first link starts at the first execution, so that execution's rule is shown there.
    const end = index === chain.last ? 'last' : index === chain.first + 1n ? 'first' : undefined;
    return forcedDecisions(this.#choice.value === '1' ? '1' : '0', execution, end);
  }
}
