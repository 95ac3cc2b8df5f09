import { BoundedCache } from '../../support/collections/bounded-cache.js';
import type { Figure, SimpleItem } from '../layout/figure.js';
import { COLOURS, type ColourName, lookOf, lookWords } from '../layout/looks.js';
import { decimal } from '../layout/plane.js';
import { OVER_CLASSES } from './svg-isolation.js';

/** A colour theme; `auto` follows the reader's system theme, and `mono` has only greys. */
export type PictureTheme = 'light' | 'dark' | 'auto' | 'mono';

/** Where colours come from: a theme, or a page that defines the CSS `properties`. */
export type Palette = PictureTheme | 'page';

/** Marks the elements that follow the system theme, which other figures on a page must not. */
const AUTO_CLASS = 'sv-auto';

/** Returns the palette for a figure. One for a copier needs pure black, which `light` lacks. */
export function paletteFor(figure: Figure, chosen: PictureTheme): PictureTheme {
  return figure.isForCopier && chosen === 'light' ? 'mono' : chosen;
}

/**
 * An item's class and style as attributes. Inkscape and LibreOffice misread style sheets, so no
 * still picture may depend on one.
 */
export function styleAttributes(item: SimpleItem, stroke: number, palette: Palette): string {
  const { kind, role, emphasis, isForCopier } = item;
  const hasHead = kind === 'line' && item.head;
  const key = `${kind} ${role} ${emphasis} ${hasHead} ${isForCopier} ${stroke} ${palette}`;
  return ATTRIBUTES.get(key) ?? ATTRIBUTES.set(key, attributesOf(item, stroke, palette));
}

/** A figure has thousands of items, but only a few dozen looks. */
const ATTRIBUTES = new BoundedCache<string, string>();

function attributesOf(item: SimpleItem, stroke: number, palette: Palette): string {
  const { pen, fill, width = 1, dash, isBold } = lookOf(item);
  // Without the prefix, a page's rules for names such as `.value` would apply to the figure.
  const classes = lookWords(item).map((word) => `sv-${word}`);
  return Object.entries({
    class: [...classes, ...(palette === 'auto' ? [AUTO_CLASS] : [])].join(' '),
    fill: fill ? colour(fill, palette) : 'none',
    stroke: pen && colour(pen, palette),
    'stroke-width': pen && decimal(width * stroke),
    'stroke-dasharray': dash?.map((it) => decimal(it * stroke)).join(),
    'stroke-linecap': dash?.[0] === 0 && 'round',
    'font-weight': isBold && 'bold',
  })
    .flatMap(([name, value]) => (value ? [`${name}="${value}"`] : []))
    .join(' ');
}

/** The style rules that a theme needs. With `auto`, they replace each light colour in the dark. */
export function themeRules(theme: PictureTheme): readonly string[] {
  if (theme !== 'auto') return [];
  const rules = Object.values(COLOURS).map(([light, dark]) =>
    ['fill', 'stroke']
      .map((paint) => `.${AUTO_CLASS}[${paint}="${light}"]${OVER_CLASSES}{${paint}:${dark}}`)
      .join(''),
  );
  return ['@media (prefers-color-scheme:dark){', ...rules, '}'];
}

/** Replaces the light colours of an SVG document with those of the page that shows it. */
export function withColoursOfPage(svg: string): string {
  const names = Object.keys(COLOURS) as readonly ColourName[];
  return svg.replace(/ (fill|stroke)="(#\w+)"/g, (attribute, property, value) => {
    const name = names.find((it) => colour(it, 'light') === value);
    return name ? ` ${property}="${colour(name, 'page')}"` : attribute;
  });
}

/** The colours as CSS custom properties. */
export function properties(theme: 'light' | 'dark'): string {
  return Object.entries(COLOURS)
    .map(([name, [light, dark]]) => `--sv-${name}:${theme === 'light' ? light : dark}`)
    .join(';');
}

const COLUMNS = { light: 0, auto: 0, dark: 1, mono: 2 } as const;

export function colour(name: ColourName, palette: Palette): string {
  return palette === 'page' ? `var(--sv-${name})` : COLOURS[name][COLUMNS[palette]];
}
