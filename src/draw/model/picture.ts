import type { Run } from '../../events/run.js';
import { count, plural } from '../../text/count.js';
import { changes } from './changes.js';
import { describe, processWords } from './describe.js';
import { type Diagram, type DiagramOptions, diagram, type Row } from './diagram.js';

/** A run to be drawn, and its name. */
export interface DrawnRun {
  readonly run: Run;
  readonly name?: string | undefined;
  /** Only the lines are drawn, to be filled in by hand. */
  readonly blank?: boolean | undefined;
}

/** A diagram of a picture with its name, and its relation to the one before. */
export interface PictureCell {
  readonly diagram: Diagram;
  readonly name: string | undefined;
  readonly relation: DrawnRelation | undefined;
}

/** Diagrams in a row, which goes on in the next line if it has to. */
export interface Picture {
  readonly kind: 'diagrams';
  readonly title: string;
  readonly description: string;
  readonly cells: readonly PictureCell[];
  readonly caption: string | undefined;
  /** Everything that the picture leaves out is said here. */
  readonly notes: readonly string[];
  /** Of a part of a chain: a picture of each link with few words, for slides. */
  readonly links?: (() => readonly Picture[]) | undefined;
}

/** Options of every picture. */
export interface PictureOptions
  extends Pick<DiagramOptions, 'labels' | 'values' | 'highlight' | 'lost'> {
  /** Mark what is different from the execution before; default true. */
  readonly marks?: boolean | undefined;
  /** Lines below the picture. */
  readonly remarks?: readonly string[] | undefined;
}

/** One run by itself. */
export function single({ run, name, blank }: DrawnRun, options: PictureOptions = {}): Picture {
  const cell = { diagram: diagram(run, { ...options, blank }), name, relation: undefined };
  return picture(name ?? 'A run', describe(run), [cell], undefined, options);
}

/** Two executions, and how the second one relates to the first. */
export interface DrawnLink {
  readonly first: DrawnRun;
  readonly second: DrawnRun;
  readonly relation: Exclude<DrawnRelation, { kind: 'asked' }>;
  /** The processes that are correct in both and see a difference. */
  readonly differ: readonly number[];
}

/**
 * Both executions of a link. What is different between them is marked, and everything that the
 * witness sees is lit (slides, Similarity).
 */
export function link(
  { first, second, relation, differ }: DrawnLink,
  options: PictureOptions = {},
): Picture {
  const signAt = (process: number): Row['sign'] => {
    if (differ.includes(process)) return '≠';
    return relation.kind === 'similar' && process === relation.witness ? '=' : undefined;
  };
  const draw = ({ run, blank }: DrawnRun, other: DrawnRun): Diagram => {
    const changed = options.marks === false ? undefined : changes(run, other.run);
    const drawn = diagram(run, {
      highlight: relation.witness,
      ...options,
      blank,
      changes: changed,
    });
    if (blank || changed === undefined) return drawn;
    return { ...drawn, rows: drawn.rows.map((row) => ({ ...row, sign: signAt(row.process) })) };
  };
  const cells: PictureCell[] = [
    { diagram: draw(first, second), name: first.name, relation: undefined },
    { diagram: draw(second, first), name: second.name, relation },
  ];
  const { sign, witness } = signOf(relation);
  const names = `${first.name ?? 'first'} ${sign}${witness} ${second.name ?? 'second'}`;
  const caption = `${names}: ${judgement(relation, differ)}`;
  const description = `First: ${describe(first.run)} Second: ${describe(second.run)}`;
  return picture(caption, description, cells, caption, options);
}

function judgement({ kind, witness }: DrawnLink['relation'], differ: readonly number[]): string {
  const name = witness === undefined ? undefined : `p${witness}`;
  if (kind === 'different')
    return name === undefined
      ? 'no process is correct in both and has the same view'
      : `${name} can distinguish them`;
  const same = `${name ?? 'a process'} has the same view`;
  return differ.length === 0
    ? same
    : `${same}; ${processWords(differ)} ${plural(differ.length, 'does', 'do')} not`;
}

/** An execution of a strip, with its relation to the one before. */
export interface DrawnStep extends DrawnRun {
  readonly relation: DrawnRelation | undefined;
}

/**
 * Several executions of a chain in a row. In each one, its difference from the one before is marked
 * (slides, Indistinguishability).
 */
export function strip(steps: readonly DrawnStep[], options: PictureOptions = {}): Picture {
  const cells = steps.map((step, i) => stripCell(step, steps[i - 1], options));
  return stripOf(steps, cells, options);
}

/** The diagram of one execution of a strip; `before` is the one before. */
export function stripCell(
  { run, name, relation, blank }: DrawnStep,
  before: DrawnStep | undefined,
  options: PictureOptions,
): PictureCell {
  const isMarked = options.marks !== false && !blank && !before?.blank;
  const changed = isMarked && before ? changes(run, before.run) : undefined;
  return { diagram: diagram(run, { ...options, blank, changes: changed }), name, relation };
}

/** The strip of these executions, of which the diagrams are known. */
export function stripOf(
  steps: readonly DrawnStep[],
  cells: readonly PictureCell[],
  options: PictureOptions,
): Picture {
  const [first, last] = [steps[0], steps.at(-1)];
  const ends = first?.name && last?.name ? ` from ${first.name} to ${last.name}` : '';
  const title = `${count(steps.length, 'execution')}${ends}`;
  const description = `${title}. First: ${first === undefined ? '' : describe(first.run)}`;
  return picture(title, description, cells, undefined, options);
}

/** A picture of these cells; everything that their diagrams leave out is said in its notes. */
export function picture(
  title: string,
  description: string,
  cells: readonly PictureCell[],
  caption?: string,
  { remarks = [] }: PictureOptions = {},
): Picture {
  const isCommon = (note: string): boolean =>
    cells.every(({ diagram }) => diagram.notes.includes(note));
  const notes = cells.flatMap(({ diagram: { notes: own }, name }) =>
    own.map((note) => (isCommon(note) || !name ? note : `${name}: ${note}`)),
  );
  const all = [...new Set([...remarks, ...notes])];
  return { kind: 'diagrams', title, description, cells, caption, notes: all };
}

/**
 * How an execution relates to the one before. Similar: the witness sees the same in both.
 * Different: the named process sees a difference, or, if none is named, all correct ones. Asked:
 * there is room to write the witness down. Connected: a chain of links leads there.
 */
export type DrawnRelation =
  | {
      readonly kind: 'similar' | 'different' | 'connected';
      readonly witness: number | undefined;
      /** What the witness is called, if not p0, p1 … */
      readonly name?: string | undefined;
    }
  | { readonly kind: 'asked' };

const SIGNS = { similar: '~', different: '≁', connected: '≈' } as const;

/** The sign between two executions, and the process below it. */
export function signOf(relation: DrawnRelation): {
  readonly sign: '~' | '≁' | '≈';
  readonly witness: string;
} {
  if (relation.kind === 'asked') return { sign: '~', witness: 'p_' };
  return {
    sign: SIGNS[relation.kind],
    witness: relation.witness === undefined ? '' : (relation.name ?? `p${relation.witness}`),
  };
}
