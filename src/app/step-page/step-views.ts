import { stack } from '../../draw/layout/arrange.js';
import type { Figure } from '../../draw/layout/figure.js';
import { layOutPicture } from '../../draw/layout/lay-out-picture.js';
import { ringDrawing, ringFigure } from '../../draw/layout/ring-figure.js';
import { picture } from '../../draw/model/picture.js';
import { nodeName } from '../../draw/model/ring.js';
import { type Child, each, fill, h, label } from '../../explorer/browser/dom.js';
import { explained } from '../../explorer/browser/views/glossary-panel.js';
import {
  blockElement,
  MIN_SCALE,
  type PanelPlace,
} from '../../explorer/browser/widgets/drawing.js';
import type { AnnotatedRun, RingSubject } from '../../explorer/subject/subject.js';
import { list } from '../../support/text/list.js';
import { isLog, SlotView } from '../../topics/replication/step-page.js';
import { Dominoes, RunDrawing } from './run-drawing.js';
import { stepDiagram } from './step-diagram.js';
/** Displays a page's subject at each step. */
export interface StepView {
  readonly elements: readonly Child[];
  show(step: number): void;
  /** Draws the parts that depend on the width, which is in pixels. */
  draw?(step: number, width: number): void;
  /** Where the window shows the step's event, once it is drawn. */
  placeOf?(step: number): PanelPlace | undefined;
  /** The figure to download. */
  figure(step: number): Figure;
}

/**
 * Shows a recovery or a replicated log as a space-time diagram. A log also gets a table of slots.
 */
export function runView(subject: AnnotatedRun): StepView {
  const { run, title, steps, remarks } = subject;
  const [drawing, dominoes] = [new RunDrawing(subject), new Dominoes(subject)];
  const slots = isLog(subject) ? new SlotView(subject) : undefined;
  const hasDiagram = slots === undefined || run.events.some((log) => log.length > 0);
  let width: number | undefined;
  return {
    elements: [
      dominoes.element,
      slots?.element,
      hasDiagram ? drawing.element : undefined,
      remarks.map((remark) => h('p', { class: 'notes' }, explained(remark))),
    ],
    show: (step) => dominoes.show(step),
    draw(step, room) {
      width = room / MIN_SCALE + MARGINS;
      slots?.show(step, room);
      if (hasDiagram) drawing.show(step, room);
    },
    placeOf: (step) => drawing.placeOf(step),
    figure(step) {
      const table = slots?.figure();
      if (table && !hasDiagram) return table;
      const { words } = steps[step]!;
      const name = table ? undefined : words;
      const cell = { diagram: stepDiagram(subject, step), name, relation: undefined };
      const shown = picture(title, table?.description ?? words, [cell]);
      const legend = drawing.legendWordsFor(cell.diagram);
      const diagram = layOutPicture(shown, { size: 'full', width, legend });
      return table ? { ...diagram, ...stack([table, diagram], 0, 'left') } : diagram;
    },
  };
}

/** The extra width a saved figure needs for its diagram to wrap as it does on the page. */
const MARGINS = 20;

const DOUBLES =
  'A double is a copy of a process with a fixed input. Each double follows the algorithm and ' +
  'receives messages from one double of every other process.';

const WINDOW =
  'This is a real execution whose correct processes are the blue doubles. The Byzantine ' +
  'processes simulate all the other doubles and send what those would send (orange).';

/**
 * Shows the ring of a Byzantine impossibility proof. Step 0 is the whole ring. Each later step
 * highlights a window: the nodes that are the correct processes of one execution.
 */
export function ringView({ ring }: RingSubject): StepView {
  const picture = h('figure');
  const words = h('div', { 'aria-live': 'polite' });
  return {
    elements: [picture, words],
    show(step) {
      const lit = ring.windows[step - 1];
      const drawing = ringDrawing(ring, lit?.members ?? []);
      const heard = ring.nodes.map(
        (it) =>
          `${nodeName(it)} hears from ${list(it.hears.map((i) => nodeName(ring.nodes[i]!)))}.`,
      );
      const name = heard.filter((_, i) => lit?.members.includes(i) ?? true).join(' ');
      const look = { role: 'img', 'aria-label': name, width: '100%', height: 360 };
      fill(picture, blockElement(drawing, 1, look));
      // The windows of a rejected proof have no note, and need not be executions.
      const sentences = lit?.note ? [WINDOW, lit.note] : [DOUBLES];
      fill(words, each('p', sentences.map(label)));
    },
    figure: (step) =>
      ringFigure(step === 0 ? ring : { ...ring, windows: [ring.windows[step - 1]!] }),
  };
}
