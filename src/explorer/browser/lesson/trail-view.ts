import { boardMessages } from '../../../draw/board/board.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { formatExecution } from '../../../model/notation/notation.js';
import { chainBoard } from '../../lesson/pair.js';
import type { TrailStop } from '../../lesson/trail.js';
import { fill, h, label, path, set, svgElement } from '../dom.js';

const KEY = 'Each box is an execution with its decision, and each ~ is a link with its witness.';

const DECISIONS = { passed: '0', current: '0', ahead: '?', wrong: '0≠1' };

/** A chain with more executions than this is drawn smaller. */
const LARGE_BOXES = 9;

/** A miniature's row height and width, and the left end of its messages. */
const [ROW, WIDTH, LEFT] = [11, 40, 10];

/** A short one-round chain, with a miniature of each execution. */
export class TrailView {
  readonly #list = h('ol', { 'aria-label': 'The chain', tabindex: 0 });
  readonly element = h('div', { class: 'chain-strip trail' }, this.#list, h('p', {}, KEY));

  constructor(readonly model: Model) {}

  show(stops: readonly TrailStop[]): void {
    const items = stops.map(({ run, name, witness, state }, i) => {
      const isGap = i > 0 && witness === undefined;
      const link = witness === undefined ? undefined : ['~', h('small', {}, `p${witness}`)];
      const box = h(
        'div',
        { 'data-state': state, 'aria-current': state === 'current' && 'step' },
        miniature(this.model, run),
        h('span', {}, name && h('small', {}, label(name)), h('b', {}, DECISIONS[state])),
      );
      return h('li', { 'data-gap': isGap }, i > 0 ? h('span', {}, link) : undefined, box);
    });
    set(this.element, 'data-long', stops.length > LARGE_BOXES);
    fill(this.#list, items);
    // A chain that is wider than the screen scrolls along with the reader.
    const newest = items[stops.findLastIndex(({ state }) => state !== 'ahead')]!;
    this.#list.scrollLeft = newest.offsetLeft + newest.offsetWidth - 0.6 * this.#list.clientWidth;
  }
}

function miniature(model: Model, run: Execution): SVGElement {
  const y = (p: number): number => (p + 0.5) * ROW;
  const inputs = run.inputs.map((value, p) => svgElement('text', { y: y(p) + 4 }, String(value)));
  const messages = boardMessages(chainBoard(model, run)).map(({ process, to, arrives }) =>
    path(arrives ? 'arrives' : 'missing', `M${LEFT} ${y(process)}L${WIDTH} ${y(to)}`),
  );
  const viewBox = `0 0 ${WIDTH} ${model.n * ROW}`;
  const frame = { role: 'img', 'aria-label': formatExecution(run), viewBox };
  return svgElement('svg', frame, inputs, messages);
}
