import { executionDiagram } from '../../draw/execution-diagram.js';
import { layOutPicture } from '../../draw/lay-out-picture.js';
import { picture } from '../../draw/picture.js';
import { defaultZoom, viewportOf } from '../../draw/viewport.js';
import { compare } from '../../lower-bound/link/comparison.js';
import { embeddedExecution } from '../embedded-chain.js';
import type { RefutedAlgorithm } from '../subject/subject.js';
import { h, label } from './dom.js';
import { Drawing } from './drawing.js';
import { GraphView } from './graph-view.js';
import type { ChainContext, Panel } from './panel.js';
import { ViewPanel } from './view-panel.js';
import { motionPanel } from './views/motion-panel.js';
import { lengthPanel, whoKnowsPanel } from './views/panels.js';
import { ViewTrees } from './views/view-trees.js';

/** The tabs beside the two executions; undefined if there is nothing to show for this chain. */
export const PANELS: readonly ((page: ChainContext) => Panel | undefined)[] = [
  motionPanel,
  whoKnowsPanel,
  processPanel,
  lengthPanel,
  graphPanel,
  counterexamplePanel,
];

function processPanel(): Panel {
  const [view, trees] = [new ViewPanel(), new ViewTrees()];
  return {
    name: 'process',
    title: 'One process',
    element: h('div', {}, view.element, trees.element),
    hasViewer: true,
    show: ({ comparison, process, witness }) => {
      view.show(comparison, process ?? witness ?? 0);
      trees.show(comparison, process ?? witness ?? 0);
    },
  };
}

function graphPanel({ subject, go }: ChainContext): Panel | undefined {
  if (subject.kind !== 'generated' || subject.graph === undefined) return undefined;
  const view = new GraphView(subject.graph, (link) => go({ link }));
  return {
    name: 'graph',
    title: 'All executions',
    element: view.element,
    hasViewer: false,
    show: ({ after }) => view.show(after.index),
  };
}

/** The execution in which an algorithm fails, with all decisions, and how it was found. */
function counterexamplePanel({ subject }: ChainContext): Panel | undefined {
  if (subject.kind !== 'generated' || subject.algorithm === undefined) return undefined;
  const { words, counterexample, verdict } = subject.algorithm;
  const { execution: name, violation } = counterexample;
  const [drawing, diagram] = [new Drawing(), diagramOf(counterexample)];
  const cells = [{ diagram, name, relation: undefined }];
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
    show: () => drawing.show(diagram, `Space-time diagram of the counterexample ${name}`),
    figure: () => layOutPicture(picture(verdict, violation, cells, violation, {})),
  };
}

function diagramOf({ execution, rounds, f, decisions }: RefutedAlgorithm['counterexample']) {
  const parsed = embeddedExecution(execution);
  const model = { n: parsed.inputs.length, f, rounds };
  const comparison = compare(model, parsed, parsed);
  const viewport = viewportOf(comparison, defaultZoom(model));
  return executionDiagram({ model, shown: comparison.first, viewport, decisions });
}
