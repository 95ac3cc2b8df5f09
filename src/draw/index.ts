/**
 * Pictures of runs as text, SVG, TikZ and Mermaid, from one layout.
 *
 * @module sameview/draw
 */

export type { Event, EventPosition, Message, Run } from '../events/run.js';
export { unfold } from '../events/unfold.js';
export type { ShownOmissions } from './describe.js';
export type { Arrow, Diagram, Emphasis, Mark, Row } from './diagram.js';
export type {
  BoxItem,
  Figure,
  Item,
  ItemGroup,
  LineItem,
  Point,
  Role,
  SimpleItem,
  TextItem,
  TextRole,
} from './figure.js';
export type { Column, Spot } from './grid.js';
export {
  layOutPicture,
  /** @deprecated Now called layOutPicture. */ layOutPicture as sheet,
  type SheetOptions,
} from './lay-out-picture.js';
export type { LegendWords } from './legend.js';
export { mermaid as toMermaid, mermaidOutline as outlineToMermaid } from './mermaid.js';
export type { Size } from './metrics.js';
export type { ChainOutline } from './outline.js';
export type { OverviewOptions } from './overview.js';
export { overview } from './overview.js';
export type { DrawnLink, DrawnRelation, DrawnStep, PictureCell } from './picture.js';
export {
  type DrawnRun,
  /** @deprecated Now called linkPicture. */ link,
  link as linkPicture,
  type Picture,
  type PictureOptions,
  /** @deprecated Now called runPicture. */ single,
  single as runPicture,
  /** @deprecated Now called chainPicture. */ strip,
  strip as chainPicture,
} from './picture.js';
export { type SvgOptions, svg as toSvg } from './svg.js';
export type { PictureTheme } from './svg-style.js';
export { type TextOptions, text as toText, textOutline as outlineToText } from './text.js';
export { type TikzOptions, tikz as toTikz } from './tikz.js';
