import { layOutPicture } from '../../../draw/layout/lay-out-picture.js';
import { namedCell, picture } from '../../../draw/model/picture.js';
import { formatNamed } from '../../../model/notation/notation.js';
import { embeddedExecution } from '../../embedded-chain.js';
import type { RefutedAlgorithm } from '../../subject/subject.js';
import { counterexampleDiagram } from '../../views/counterexample-diagram.js';
import { h, label } from '../dom.js';
import type { ChainContext, Panel } from '../proof/panel.js';
import { Drawing } from '../widgets/drawing.js';

/** The execution in which an algorithm fails, with all decisions, and how it was found. */
export function counterexamplePanel(algorithm: RefutedAlgorithm, page: ChainContext): Panel {
  const { words, counterexample, verdict } = algorithm;
  const { execution, violation } = counterexample;
  const name = formatNamed(embeddedExecution(execution), page.names);
  const drawing = new Drawing();
  const diagram = counterexampleDiagram(counterexample, page.chain.model);
  const cell = namedCell({ diagram, name, relation: undefined }, page.names);
  return {
    name: 'counterexample',
    title: 'Counterexample',
    element: h(
      'section',
      { class: 'counterexample' },
      h('h3', {}, verdict),
      h('p', { class: 'fault' }, label(violation)),
      h(
        'figure',
        { class: 'execution' },
        h('figcaption', {}, h('code', {}, name)),
        drawing.element,
      ),
      words.map((sentence) => h('p', {}, label(sentence))),
    ),
    hasViewer: false,
    show: () => drawing.show(cell.diagram, `Space-time diagram of the counterexample ${name}`),
    figure: () => layOutPicture(picture(verdict, violation, [cell], violation)),
  };
}
