import { executionDiagram } from '../../draw/execution-diagram.js';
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

function counterexamplePanel({ subject }: ChainContext): Panel | undefined {
  if (subject.kind !== 'generated' || subject.algorithm === undefined) return undefined;
  return {
    name: 'counterexample',
    title: 'Counterexample',
    element: counterexampleView(subject.algorithm),
    hasViewer: false,
    show: () => {},
  };
}

/**
 * The execution in which an algorithm fails: its picture with all decisions, and how it was found.
 */
function counterexampleView(algorithm: RefutedAlgorithm): HTMLElement {
  const { words, counterexample, verdict } = algorithm;
  return h(
    'section',
    { class: 'counterexample' },
    h('h3', {}, verdict),
    h('p', { class: 'fault' }, ...label(counterexample.violation)),
    picture(counterexample),
    ...words.map((sentence) => h('p', {}, ...label(sentence))),
  );
}

function picture({
  execution: notation,
  rounds,
  f,
  decisions,
}: RefutedAlgorithm['counterexample']): HTMLElement {
  const execution = embeddedExecution(notation);
  const comparison = compare({ n: execution.inputs.length, f, rounds }, execution, execution);
  const { model, first: shown } = comparison;
  const viewport = viewportOf(comparison, defaultZoom(model));
  const drawing = new Drawing();
  drawing.show(
    executionDiagram({ model, shown, viewport, decisions }),
    `Space-time diagram of the counterexample ${notation}`,
  );
  const caption = h('figcaption', {}, h('code', {}, notation));
  return h('figure', { class: 'execution' }, caption, drawing.element);
}
