/*
 * An SVG that is pasted into an HTML page is part of that document. It inherits the page's text
 * styles, and any rule of the page beats its attributes, such as one for `text` or for `*`.
 */

/** The class of a figure's root element. */
export const ROOT_CLASS = 'sameview-figure';

/** How the id of a shared group begins. */
export const GROUP_PREFIX = 'svw-';

/** The properties that an element passes on to its children. */
const INHERITED = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-opacity',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'font',
  'letter-spacing',
  'word-spacing',
  'text-anchor',
  'text-transform',
  'text-shadow',
  'dominant-baseline',
];

/** Other properties that pages set for SVG elements. Only the root's are up to the page. */
const NOT_INHERITED = ['display', 'opacity', 'filter', 'text-decoration'];

/** The elements of a figure. In a copy made by `<use>`, the shared group is the root. */
const ELEMENTS = `.${ROOT_CLASS} *,g[id^=${GROUP_PREFIX}],g[id^=${GROUP_PREFIX}] *`;

/** Matches every element, and gives a selector more weight than any number of classes has. */
export const OVER_CLASSES = ':not(#_)';

/**
 * The rules that keep a page's styles out. `revert-layer` returns to an element's own attributes,
 * so these rules change nothing in a figure by itself, and a program that skips them loses nothing.
 */
export const ISOLATION_RULES: readonly string[] = [
  '@supports (fill:revert-layer){',
  `.${ROOT_CLASS}${OVER_CLASSES}{${setAll(INHERITED, 'initial')};` +
    'font-family:revert-layer;direction:ltr}',
  `:where(${ELEMENTS})${OVER_CLASSES}{${setAll([...INHERITED, ...NOT_INHERITED], 'revert-layer')}}`,
  '}',
];

function setAll(properties: readonly string[], value: string): string {
  return properties.map((property) => `${property}:${value}`).join(';');
}
