import { capitalize } from '../../support/text/capitalize.js';
import { type Picture, type PictureCell, withCaption } from '../model/picture.js';

/**
 * Executions in rows of equal cells. A chain, the levels of a proof and the argument for any f are
 * three choices of rows for this one layout.
 */
export interface Table {
  readonly title: string;
  readonly description: string;
  /** What the table proves. It comes first, in bold. */
  readonly claim?: string | undefined;
  /** The paragraphs above the rows. */
  readonly lead: readonly string[];
  /** What the diagrams leave out. The notes continue the lead. */
  readonly notes: readonly string[];
  /** The author's definitions, each of which gets a line below the lead. */
  readonly definitions?: readonly string[];
  readonly rows: readonly TableRow[];
  /** Follows the rows, in a frame. */
  readonly contradiction?: string | undefined;
  readonly caption: string | undefined;
}

/** Consecutive executions of a chain. Each row starts with the last execution of the row above. */
export interface ChainTable extends Table {
  readonly kind: 'chain-table';
  /** Rows of at most `capacity` cells, if the chain may be cut anywhere. */
  readonly rowsWithin?: ((capacity: number) => readonly TableRow[]) | undefined;
  /** The same chain for slides and Mermaid, and for executions that are too wide for a table. */
  readonly strip: () => Picture;
}

/** Selected steps of a proof, with a heading and an explanation for each row. */
export interface ProofTable extends Table {
  readonly kind: 'levels' | 'argument';
  /** Says that the proof is a sketch, if it is one. The lead also starts with it. */
  readonly sketchNote?: string | undefined;
}

/** Words that may give away a blank. The solution's words always determine the room they get. */
export interface TableWords {
  readonly solution: string;
  readonly shown: string;
}

export interface TableRow {
  /**
   * A `stage` continues the chain in the row above, and a `step` stands on its own. An `aside` is a
   * step whose words go next to its cells.
   */
  readonly role: 'stage' | 'step' | 'aside';
  readonly label?: TableWords | undefined;
  /** How many failures the row uses, also inside its ≈. */
  readonly cost?: TableWords | undefined;
  /** The sentences above the cells, and those below them. */
  readonly explanation?: TableWords | undefined;
  readonly remark?: TableWords | undefined;
  /** The column of the first cell. It is 0 unless a strip starts in the middle of this row. */
  readonly column: number;
  readonly cells: readonly TableCell[];
  /** Set if the layout must add no words of its own. */
  readonly isWordless?: boolean;
}

/** An execution, and the step that leads to it from the previous cell. */
export interface TableCell extends PictureCell {
  readonly notation: string;
  /** The execution in words, for readers who cannot see it. Undefined if it is blank. */
  readonly summary: string | undefined;
  /** A few words by which to recognise an execution without a name in other rows. */
  readonly origin?: string | undefined;
  /** What the step changes. Consecutive steps with the same words share one heading. */
  readonly step?: TableWords | undefined;
  /** The witness, if a band marks its line in both executions. */
  readonly band?: number | undefined;
  /** The processes that are marked because they can distinguish the two executions. */
  readonly differ?: readonly number[] | undefined;
  /** Whether the next row opens the step. */
  readonly isOpened?: boolean | undefined;
  /** Whether the step is a ≈ for which the author states no links. */
  readonly isGap?: boolean | undefined;
  /** What the execution decides, if the argument needs that here. */
  readonly outcome?: (TableWords & { readonly isContradiction: boolean }) | undefined;
}

export function tableWords(solution: string, shown = solution): TableWords {
  return { solution, shown };
}

/** The paragraphs that a reader needs first. */
export function openingOf({
  lead,
  notes,
  definitions = [],
}: Pick<Table, 'lead' | 'notes' | 'definitions'>): readonly string[] {
  const sentences = notes.map((it) => `${it.replace(/^[a-z]+(?=,? )/, capitalize)}.`);
  const last = [...lead.slice(-1), ...sentences].join(' ');
  return [...lead.slice(0, -1), last, ...definitions].filter(Boolean);
}

/** Replaces the argument around a table. `false` removes the notes as well. */
export function withTableCaption<T extends ChainTable | ProofTable>(
  table: T,
  caption: string | false,
): T {
  return {
    ...table,
    claim: undefined,
    lead: [],
    // In a chain's table, these lines give the notation of its executions.
    definitions: caption !== false && table.kind === 'chain-table' ? (table.definitions ?? []) : [],
    contradiction: undefined,
    caption: caption || undefined,
    notes: caption === false ? [] : table.notes,
    ...(table.kind === 'chain-table' && { strip: () => withCaption(table.strip(), caption) }),
  };
}

/** A row with only its diagrams, names, signs and decisions. */
export function wordlessRow({ role, column, cells }: TableRow): TableRow {
  const bare = cells.map((it) => ({ ...it, step: undefined, origin: undefined }));
  return { role, column, cells: bare, isWordless: true };
}

/** A row's label and its cost, as one line. */
export function headingOf({ label, cost }: TableRow): string {
  return (label?.shown ?? '') + (cost?.shown ? ` (${cost.shown})` : '');
}
