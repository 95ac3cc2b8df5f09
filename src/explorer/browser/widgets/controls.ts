import { type Child, type DomAttributes, each, fill, h, set, svgElement } from '../dom.js';
import { followTheme, switchTheme, type Theme } from '../frame/theme.js';
import { onKeys } from '../keys.js';

export function textButton(
  content: Child,
  onclick: () => void,
  more: DomAttributes = {},
): HTMLButtonElement {
  return h('button', { type: 'button', onclick, ...more }, content);
}

/**
 * A button labelled with a character or icon. `name` gives its action and, in parentheses, its key.
 */
export function button(content: Child, name: string, onclick: () => void): HTMLButtonElement {
  return relabel(textButton('', onclick), content, name);
}

export function relabel(it: HTMLButtonElement, content: Child, name: string): HTMLButtonElement {
  fill(it, content);
  set(it, 'title', name);
  set(it, 'aria-label', name.replace(/ \(.*\)$/, ''));
  return it;
}

/** A drop-down menu that calls `onChoose` with the selected entry, then resets to its title. */
export function menu<Entry>(
  name: string,
  title: string,
  entries: readonly Entry[],
  wordsOf: (entry: Entry) => string,
  onChoose: (entry: Entry) => void,
): HTMLElement {
  const onchange = (): void => {
    onChoose(entries[list.selectedIndex - 1]!);
    list.selectedIndex = 0;
  };
  const options = each('option', [title, ...entries.map(wordsOf)]);
  const list = h('select', { 'aria-label': name, onchange }, options);
  return list;
}

/** A button that opens its entries, until Escape or a click elsewhere closes them. */
export function popUp(title: string, tooltip: string, entries: Child): HTMLDetailsElement {
  const close = (): void => closePopUp(it);
  const it = h(
    'details',
    { class: 'menu', onkeydown: onKeys({ Escape: close }) },
    h('summary', { title: tooltip }, title),
    h('div', { class: 'entries' }, entries),
  );
  document.addEventListener('click', ({ target }) => {
    if (target instanceof Node && target.isConnected && !it.contains(target)) close();
  });
  return it;
}

/** Closes a pop-up. If one of its entries has the focus, its button gets it. */
export function closePopUp(details: HTMLDetailsElement): void {
  if (details.contains(document.activeElement)) details.querySelector('summary')?.focus();
  details.open = false;
}

const NAMES: Readonly<Record<Theme, string>> = {
  auto: 'System',
  light: 'Light',
  dark: 'Dark',
};

/** A button that cycles through the system, light and dark themes. */
export function themeButton(): HTMLElement {
  const it = textButton('', switchTheme, { class: 'theme' });
  followTheme((theme) => relabel(it, icon(theme), `Colours: ${NAMES[theme]}`));
  return it;
}

/** The icons are 16×16 SVG paths, because not every font has these characters. */
const PATHS = {
  first: 'M4 3v10M13 3 6 8l7 5z',
  previous: 'M11 3 4 8l7 5z',
  play: 'M4 2.5 13 8l-9 5.5z',
  pause: 'M4.5 3v10h2V3zM9.5 3v10h2V3z',
  next: 'M5 3l7 5-7 5z',
  last: 'M12 3v10M3 3l7 5-7 5z',
  auto: 'M8 2a6 6 0 0 0 0 12z',
  light:
    'M8 5a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM8 1v2M8 13v2M1 8h2M13 8h2M3 3l1.4 1.4M11.6 11.6 ' +
    '13 13M13 3l-1.4 1.4M4.4 11.6 3 13',
  dark: 'M12.5 10.5A6 6 0 0 1 5.5 2.6a6 6 0 1 0 7 7.9z',
  minus: 'M3 8h10',
  plus: 'M3 8h10M8 3v10',
  centre: 'M8 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8zM8 1v4M8 11v4M1 8h4M11 8h4',
} as const;

export type IconName = keyof typeof PATHS;

/** An icon with no accessible name, because the enclosing button provides one. */
export function icon(name: IconName): SVGElement {
  const size = { viewBox: '0 0 16 16', width: '16', height: '16' };
  const svg = svgElement('svg', { ...size, class: `icon ${name}`, 'aria-hidden': 'true' });
  svg.append(svgElement('path', { d: PATHS[name] }));
  if (name === 'auto') svg.append(svgElement('circle', { cx: '8', cy: '8', r: '6', fill: 'none' }));
  return svg;
}
