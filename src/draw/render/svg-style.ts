import type { SimpleItem } from '../layout/figure.js';
import { COLOURS, type ColourName, lookName, lookOf } from '../layout/looks.js';
import { decimal } from '../layout/plane.js';

/** A colour theme; `auto` follows the reader's system theme. */
export type PictureTheme = 'light' | 'dark' | 'auto';

const TAGS = { line: 'path', cross: 'path', dot: 'circle', box: 'rect', text: 'text' };

const FONT = 'text.sv{font-family:"Helvetica Neue",Helvetica,Arial,"Liberation Sans",sans-serif}';

/**
 * A document's style sheet, with a rule for each of these items. Rules have no ancestor selectors,
 * because those would not match inside a shared group.
 */
export function style(items: readonly SimpleItem[], stroke: number, theme: PictureTheme): string {
  const rules = (shade: 0 | 1): string[] =>
    items.map((item) => {
      const all = paint(item, stroke, (name) => COLOURS[name][shade]).map((it) => it.join(':'));
      return `${TAGS[item.kind]}.${lookName(item).replaceAll(' ', '.')}{${all.join(';')}}`;
    });
  const dark = theme === 'auto' ? ['@media (prefers-color-scheme:dark){', ...rules(1), '}'] : [];
  return [FONT, ...rules(theme === 'dark' ? 1 : 0), ...dark].join('\n');
}

/** An item's style as attributes, for a page that defines the CSS `properties`. */
export function pageLook(item: SimpleItem, stroke: number): string {
  return paint(item, stroke, (name) => `var(--sv-${name})`)
    .map(([name, value]) => ` ${name}="${value}"`)
    .join('');
}

/** The colours as CSS custom properties. */
export function properties(theme: 'light' | 'dark'): string {
  return Object.entries(COLOURS)
    .map(([name, [light, dark]]) => `--sv-${name}:${theme === 'light' ? light : dark}`)
    .join(';');
}

function paint(item: SimpleItem, stroke: number, colour: (name: ColourName) => string) {
  const { pen, fill, width = 1, dash } = lookOf(item);
  return Object.entries({
    fill: fill ? colour(fill) : 'none',
    stroke: pen && colour(pen),
    'stroke-width': pen && decimal(width * stroke),
    'stroke-dasharray':
      item.kind === 'cross' ? 'none' : dash?.map((it) => decimal(it * stroke)).join(),
    'stroke-linecap': dash?.[0] === 0 && 'round',
    'font-weight': item.role === 'bold' && 'bold',
  }).filter(([, value]) => value);
}
