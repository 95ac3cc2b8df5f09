import type { ModelSettings } from './settings.js';

/** The options of `sameview draw`. In place of a flag such as `--no-legend`, pass `false`. */
export interface DrawSettings extends Omit<ModelSettings, 'n' | 'values'> {
  /** The number of processes. The families α^i, α_j^i and β_j^i can also be drawn for `any`. */
  readonly n?: number | 'any' | undefined;
  /** The default is `text`. */
  readonly format?: 'text' | 'ascii' | 'svg' | 'tikz' | 'beamer' | 'mermaid' | undefined;
  /** Draws only this execution: its index, counted from 0, or its name. */
  readonly at?: number | bigint | string | undefined;
  /** Draws only this link, counted from 1. */
  readonly link?: number | bigint | undefined;
  /** Draws only this range, such as `0..7` or `α^1..α^2`. */
  readonly strip?: string | undefined;
  /** Draws a row for each statement, or for each level of the recursion. */
  readonly levels?: boolean | undefined;
  /** Draws the outline of the chain's lemmas, with their numbers of links. */
  readonly outline?: boolean | undefined;
  /** Draws the induction step of a chain from `generate` that has at least two rounds. */
  readonly detour?: boolean | undefined;
  /** Draws only the first and last executions. */
  readonly ends?: boolean | undefined;
  /** Makes an SVG that shows the chain link by link. */
  readonly animate?: boolean | undefined;
  /** The process whose view is highlighted. */
  readonly highlight?: number | undefined;
  readonly messages?: 'all' | 'silenced' | undefined;
  readonly lost?: 'show' | 'hide' | undefined;
  /** Draws only the process lines. */
  readonly blank?: boolean | undefined;
  /** The executions to leave empty: indices, names, or ranges such as `2..4`. */
  readonly blankExecutions?: string | readonly (number | string)[] | undefined;
  readonly blankWitnesses?: boolean | undefined;
  /** Fills in the blank executions and witnesses. */
  readonly solution?: boolean | undefined;
  readonly title?: string | undefined;
  readonly caption?: string | false | undefined;
  /** `false` is short for `caption: false, legend: false, decisions: false`. */
  readonly text?: boolean | undefined;
  readonly legend?: boolean | undefined;
  readonly labels?: boolean | undefined;
  readonly marks?: boolean | undefined;
  readonly decisions?: boolean | undefined;
  /** The number of possible inputs, or `false` to omit the inputs. */
  readonly values?: number | false | undefined;
  /** A length such as `12cm`. A number means pixels, or columns for text. */
  readonly width?: number | string | undefined;
  readonly scale?: number | undefined;
  readonly theme?: 'light' | 'dark' | 'auto' | 'mono' | undefined;
  /** Writes a complete LaTeX document. */
  readonly standalone?: boolean | undefined;
  readonly processNames?: readonly string[] | undefined;
  readonly valueNames?: readonly string[] | undefined;
  /** The number of the first process in the figure. */
  readonly firstProcess?: 0 | 1 | undefined;
}
