import { type Chain, stepsFrom } from '../../../lower-bound/chain/chain.js';
import { alphaName } from '../../lesson/step-words.js';
import { fill, h, label } from '../dom.js';

const KEY =
  'Each box is one execution, with its inputs above its decision. A dashed box has a crash, ' +
  'and each ~ is a link, labelled with its witness.';

/** Keeps an empty line at its full height. */
const BLANK = '\u00a0';

/** A short chain, with each execution's decision filled in as the reader reaches it. */
export class TrailView {
  readonly #list = h('ol', { 'aria-label': 'The chain' });
  readonly element = h('div', { class: 'chain-strip trail' }, this.#list, h('p', {}, KEY));

  constructor(readonly chain: Chain) {}

  /** `position` is the current execution's index, or one past the last for the contradiction. */
  show(position: number): void {
    const steps = [...stepsFrom(this.chain)];
    const items = steps.map(({ execution, witness }, i) => {
      const isWrong = position === steps.length && i === position - 1;
      const known = isWrong ? '0≠1' : '0';
      const name = h('span', {}, label(alphaName(execution) ?? BLANK));
      const state = {
        'data-crash': execution.crashes.length > 0,
        'data-reached': i <= position,
        'data-wrong': isWrong,
        'aria-current': i === position && 'step',
      };
      return h(
        'li',
        {},
        witness === undefined ? undefined : h('span', {}, '~', h('small', {}, `p${witness}`)),
        h('div', state, name, execution.inputs.join(''), h('b', {}, i <= position ? known : BLANK)),
      );
    });
    fill(this.#list, items);
  }
}
