import type { Emphasis } from '../model/diagram.js';

/** A point in units of a 96 dpi pixel; x grows to the right and y downwards. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/**
 * What a line or a shape stands for. Each role has a look, which is never told by colour alone.
 */
export type Role =
  | 'paper'
  | 'process'
  | 'dead'
  | 'boundary'
  | 'message'
  | 'control'
  | 'cut'
  | 'lost'
  | 'unseen'
  | 'change'
  | 'reason'
  | 'witness'
  | 'compute'
  | 'crash'
  | 'value'
  | 'one'
  | 'decide'
  | 'checkpoint'
  | 'blank'
  | 'lemma'
  | 'link'
  | 'more'
  | 'sign'
  | `tint${0 | 1 | 2 | 3 | 4 | 5}`;

/** What a text stands for. `bold` is set as it is written, without subscripts. */
export type TextRole =
  | 'name'
  | 'process'
  | 'value'
  | 'inverse'
  | 'round'
  | 'label'
  | 'relation'
  | 'caption'
  | 'note'
  | 'bold';

/** Items with their own origin, which is at `at`. A format may draw equal groups only once. */
export interface ItemGroup {
  readonly kind: 'group';
  readonly at: Point;
  readonly items: readonly Item[];
}

export interface LineItem {
  readonly kind: 'line';
  readonly from: Point;
  readonly to: Point;
  readonly role: Role;
  readonly emphasis: Emphasis;
  /** It ends in an arrow head. */
  readonly head: boolean;
}

/** A shape around the point `at`. */
interface RoundItem {
  readonly kind: 'cross' | 'dot';
  readonly at: Point;
  readonly radius: number;
  readonly role: Role;
  readonly emphasis: Emphasis;
}

/** A rectangle, by its centre. */
export type CentredBox = Pick<BoxItem, 'at' | 'width' | 'height'>;

/** A rectangle around the point `at`, with round corners. */
export interface BoxItem {
  readonly kind: 'box';
  readonly at: Point;
  readonly width: number;
  readonly height: number;
  readonly corner: number;
  readonly role: Role;
  readonly emphasis: Emphasis;
}

/** Text whose middle line goes through `at`; `anchor` says which end of it is there. */
export interface TextItem {
  readonly kind: 'text';
  readonly at: Point;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly text: string;
  readonly size: number;
  readonly role: TextRole;
  readonly emphasis: Emphasis;
}

/** An item that does not consist of others. */
export type SimpleItem = LineItem | RoundItem | BoxItem | TextItem;

export type Item = ItemGroup | SimpleItem;

/** A rectangular piece of a figure, with its origin in the upper left corner. */
export interface Block {
  readonly width: number;
  readonly height: number;
  readonly items: readonly Item[];
}

/**
 * A whole picture, with a title and a description for readers who do not see it. `stroke`
 * multiplies the width of all lines.
 */
export interface Figure extends Block {
  readonly title: string;
  readonly description: string;
  readonly stroke: number;
}
