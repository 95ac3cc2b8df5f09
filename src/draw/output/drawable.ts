import type { DrawnGraph } from '../graph/drawn-graph.js';
import { graphFigure } from '../graph/graph-figure.js';
import { graphSlides } from '../graph/graph-slides.js';
import type { Figure, Room } from '../layout/figure.js';
import { layOutPicture, type SheetOptions } from '../layout/lay-out-picture.js';
import { overview } from '../layout/overview.js';
import { ringFigure, ringSlides } from '../layout/ring-figure.js';
import { outlineSlides, pictureSlides } from '../layout/slides.js';
import type { DrawnOutline } from '../model/outline.js';
import type { Picture } from '../model/picture.js';
import { withCaption } from '../model/picture.js';
import type { Ring } from '../model/ring.js';
import { mermaid, mermaidOutline, mermaidRing } from '../render/mermaid.js';
import { text, textOutline, textRing } from '../render/text.js';
import { asChain, type Detour, withDetourCaption } from '../table/detour.js';
import { detourSlides, layOutDetour } from '../table/detour-figure.js';
import { stepSlides } from '../table/step-slides.js';
import { type ChainTable, type ProofTable, withTableCaption } from '../table/table.js';
import { layOutChain, layOutProof } from '../table/table-figure.js';
import { tableMermaid } from '../table/table-mermaid.js';
import { tablePicture } from '../table/table-picture.js';
import { chainSlides, tableSlides } from '../table/table-slides.js';
import { tableText } from '../table/table-text.js';

/** A figure's content, without coordinates. */
export type Drawable = CoreFigure | TopicFigure;

type CoreFigure = Picture | ChainTable | Detour | DrawnOutline | Ring | DrawnGraph | ProofTable;

/** A figure that only one topic draws. `withKind` attaches its kind, which is unknown here. */
export interface TopicFigure extends Titled {
  readonly ownKind: FigureKind;
}

/** All that a figure's content shows to code that does not know its kind. */
export interface Titled {
  readonly title: string;
}

/** The options that only some kinds support. Any figure takes a title, caption, size and theme. */
export const KIND_OPTIONS = [
  '--no-caption',
  '--no-legend',
  '--process-names',
  '--first-process',
  '--value-names',
  '--highlight',
  '--lost',
  '--messages',
  '--no-labels',
  '--no-marks',
  '--no-decisions',
  '--no-values',
  '--blank',
] as const;

/** How one kind of figure is rendered. */
export interface FigureKind<T = Titled> {
  /** Completes the note "… has no effect on". */
  readonly noun: string;
  readonly options: readonly (typeof KIND_OPTIONS)[number][];
  /** How to get a figure that takes less room. */
  readonly shorter?: string;
  /** Whether the layout chooses its font sizes for the page, so that it should not be scaled. */
  readonly hasOwnScale?: boolean;
  /** Whether the figure's own title is shown. Otherwise it only names the file or slide. */
  showsTitle?(drawn: T): boolean;
  /** Whether the figure has no words of ours, so that its slides do not show its title either. */
  isWordless?(drawn: T): boolean;
  /** Removes anything else that serves as a title. */
  withoutTitle?(drawn: T): T;
  withoutCaption?(drawn: T): T;
  /** Places the user's caption. By default, it goes below the figure. */
  withCaption?(drawn: T, caption: string): T;
  text?(drawn: T, style: RenderStyle): string;
  mermaid?(drawn: T): string;
  layOut(drawn: T, style: RenderStyle): Figure;
  slides(drawn: T, room: Room, style: RenderStyle): readonly Figure[];
}

/** A table with a row for each member of a union of figures. */
export type FigureKinds<Content extends { readonly kind: string }> = {
  readonly [Drawn in Content as Drawn['kind']]: FigureKind<Drawn>;
};

export interface RenderStyle {
  /** The maximum width, in columns for text and otherwise in figure units. */
  readonly width?: number | undefined;
  readonly ascii: boolean;
  readonly legend: boolean;
  readonly legendWords?: SheetOptions['legend'];
}

export const PROCESS_NAME_OPTIONS = ['--process-names', '--first-process'] as const;
export const NAME_OPTIONS = [...PROCESS_NAME_OPTIONS, '--value-names'] as const;

const PROOF_TABLE: Omit<FigureKind<ProofTable>, 'noun'> = {
  options: KIND_OPTIONS.filter((it) => it !== '--blank'),
  hasOwnScale: true,
  shorter: 'use --outline or a larger --width',
  isWordless: hasNoWords,
  withoutCaption: withTableCaption,
  text: tableText,
  mermaid: tableMermaid,
  layOut: (it, { width, legendWords }) => layOutProof(it, { width, legend: legendWords }),
  slides: (it, room, { legend }) => tableSlides(it, room, legend),
};

/** Its lines stand for ranges or groups, so no option can name a single process. */
const GENERAL_TABLE: Omit<FigureKind<ProofTable>, 'noun'> = {
  ...PROOF_TABLE,
  options: PROOF_TABLE.options.filter((it) => it !== '--highlight' && it !== '--process-names'),
  shorter: 'use a larger --width',
  slides: (it, room, { legend }) => stepSlides(it, room, legend),
};

export const FIGURE_KINDS: FigureKinds<CoreFigure> = {
  diagrams: {
    noun: 'a space-time diagram',
    options: KIND_OPTIONS,
    showsTitle: (it) => it.showsTitle === true,
    withoutTitle: (it) =>
      it.cells.length === 1 ? { ...it, cells: [{ ...it.cells[0]!, name: undefined }] } : it,
    withoutCaption: (it) => withCaption(it, false),
    withCaption,
    text,
    mermaid,
    layOut: (it, { width, legendWords }) => layOutPicture(it, { width, legend: legendWords }),
    slides: (it, room, { legendWords }) => pictureSlides(it, room, legendWords),
  },
  'chain-table': {
    noun: 'a table of executions',
    options: KIND_OPTIONS,
    hasOwnScale: true,
    shorter: 'draw a part of the chain with --strip',
    isWordless: hasNoWords,
    withoutTitle: (table) => ({
      ...table,
      claim: undefined,
      rows: table.rows.map((row) =>
        row.cells.length === 1 ? { ...row, cells: [{ ...row.cells[0]!, name: undefined }] } : row,
      ),
    }),
    withoutCaption: withTableCaption,
    withCaption: withTableCaption,
    text: tableText,
    mermaid: (it) => mermaid(tablePicture(it)),
    layOut: (it, { width, legendWords }) => layOutChain(it, { width, legend: legendWords }),
    slides: (it, room, { legend }) => chainSlides(it, room, legend),
  },
  detour: {
    noun: 'a detour',
    options: KIND_OPTIONS,
    hasOwnScale: true,
    isWordless: hasNoWords,
    withoutTitle: (it) => ({ ...it, claim: undefined }),
    withoutCaption: withDetourCaption,
    withCaption: withDetourCaption,
    text: (it, style) => tableText(asChain(it), style),
    mermaid: (it) => mermaid(tablePicture(asChain(it))),
    layOut: (it, { width, legendWords }) => layOutDetour(it, { width, legend: legendWords }),
    slides: (it, room, { legend }) => detourSlides(it, room, legend),
  },
  outline: {
    noun: 'an outline',
    options: NAME_OPTIONS,
    text: textOutline,
    mermaid: mermaidOutline,
    layOut: overview,
    slides: outlineSlides,
  },
  ring: {
    noun: 'the ring of a Byzantine proof',
    options: [...NAME_OPTIONS, '--no-caption'],
    withoutCaption: (it) => ({
      ...it,
      windows: it.windows.map((window) => ({ ...window, note: '' })),
    }),
    text: (it, { ascii }) => textRing(it, { ascii }),
    mermaid: mermaidRing,
    layOut: (it, { width }) => ringFigure(it, width),
    slides: (it, { width }) => ringSlides(it, width),
  },
  graph: {
    noun: 'a similarity graph',
    options: [...NAME_OPTIONS, '--no-caption', '--no-legend'],
    withoutCaption: (it) => ({ ...it, caption: '' }),
    layOut: graphFigure,
    slides: (it, room, { legend }) => graphSlides(it, room, legend),
  },
  levels: { ...PROOF_TABLE, noun: 'the levels of a proof' },
  argument: { ...PROOF_TABLE, noun: 'the argument of a proof' },
  general: { ...GENERAL_TABLE, noun: 'a figure for any n' },
  induction: { ...GENERAL_TABLE, noun: 'the figure for any f' },
};

export function kindOf(drawn: Drawable): FigureKind {
  return 'ownKind' in drawn ? drawn.ownKind : FIGURE_KINDS[drawn.kind];
}

/** Makes a topic's figure drawable, by attaching its row in the topic's table of kinds. */
export function withKind<Content extends Titled & { readonly kind: string }>(
  content: Content,
  kinds: Readonly<Record<Content['kind'], FigureKind<NoInfer<Content>>>>,
): Content & TopicFigure {
  const name: Content['kind'] = content.kind;
  return { ...content, ownKind: kinds[name] };
}

function hasNoWords({ rows }: ChainTable | Detour | ProofTable): boolean {
  return rows.every((row) => row.isWordless);
}
