import { type FigureKinds, PROCESS_NAME_OPTIONS } from '../../../../draw/output/drawable.js';
import type { PhaseDiagram } from './phase-diagram.js';
import { phaseFigure, phaseSlides } from './phase-figure.js';
import { phaseText } from './phase-text.js';
import { slotFigure, slotFrames } from './slot-figure.js';
import type { SlotTables } from './slot-tables.js';
import { slotText } from './slot-text.js';

/** A table this much wider than a slide still has 8-point text once it is scaled to fit. */
const SLOTS_WIDTH_FACTOR = 1.1;

export const REPLICATION_FIGURES: FigureKinds<SlotTables | PhaseDiagram> = {
  'slot-tables': {
    noun: 'slot tables',
    options: PROCESS_NAME_OPTIONS,
    text: slotText,
    layOut: (tables, { width }) => slotFigure(tables, width),
    slides: (tables, { width, height }) =>
      slotFrames(tables, SLOTS_WIDTH_FACTOR * width, SLOTS_WIDTH_FACTOR * height),
  },
  phases: {
    noun: 'a Paxos phase diagram',
    options: [...PROCESS_NAME_OPTIONS, '--no-caption', '--no-legend'],
    showsTitle: () => true,
    withoutCaption: (diagram) => ({ ...diagram, caption: undefined }),
    text: phaseText,
    layOut: phaseFigure,
    slides: (diagram, room, { legend }) => phaseSlides(diagram, room, legend),
  },
};
