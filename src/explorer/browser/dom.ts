import { labelParts } from '../../draw/model/label.js';

export type Child = Node | string | undefined | readonly Child[];

type Value = string | number | boolean | undefined;

export type DomAttributes = Readonly<Record<string, Value | ((event: never) => void)>>;

/**
 * Creates an HTML element. An attribute set to true gets an empty value, false or undefined omits
 * it, and a function becomes an event listener. Strings are inserted as text, never as markup.
 */
export function h<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: DomAttributes = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[Tag] {
  return populate(document.createElement(tag), attributes, children);
}

/** Like `h`, but creates an SVG element. */
export function svgElement<Tag extends keyof SVGElementTagNameMap>(
  tag: Tag,
  attributes: DomAttributes = {},
  ...children: readonly Child[]
): SVGElementTagNameMap[Tag] {
  return populate(
    document.createElementNS('http://www.w3.org/2000/svg', tag),
    attributes,
    children,
  );
}

function populate<E extends HTMLElement | SVGElement>(
  it: E,
  all: DomAttributes,
  children: Child,
): E {
  for (const [name, value] of Object.entries(all)) {
    if (typeof value === 'function') it.addEventListener(name.slice(2), value as EventListener);
    // The content security policy forbids the style attribute, but not the property.
    else if (name === 'style') it.style.cssText = String(value);
    else set(it, name, value);
  }
  it.append(...nodes(children));
  return it;
}

/** The pointer's position in an SVG's coordinate system. */
export function pointIn(svg: SVGSVGElement | null, { clientX, clientY }: MouseEvent): DOMPoint {
  return new DOMPoint(clientX, clientY).matrixTransform(svg?.getScreenCTM()?.inverse());
}

/** An SVG path, styled by its CSS class `kind`. */
export function path(kind: string, d: string): SVGElement {
  return svgElement('path', { class: kind, d });
}

export function isShown(element: Element): boolean {
  return element.isConnected && element.closest('[hidden]') === null;
}

/** Sets an attribute, or removes it if the value is false or undefined. */
export function set(element: Element, name: string, value: Value): void {
  if (value === undefined || value === false) {
    if (element.hasAttribute(name)) element.removeAttribute(name);
    return;
  }
  const text = value === true ? '' : String(value);
  if (element.getAttribute(name) !== text) element.setAttribute(name, text);
}

/**
 * Replaces an element's content. Children that are already in place are kept, so they retain focus
 * and need no new layout.
 */
export function fill(element: Element, ...children: readonly Child[]): void {
  const wanted = nodes(children);
  const kept = new Set(wanted);
  for (const child of [...element.childNodes]) if (!kept.has(child)) child.remove();
  let next = element.firstChild;
  for (const child of wanted) {
    if (child === next) next = next.nextSibling;
    else element.insertBefore(child instanceof Node ? child : new Text(child), next);
  }
}

function nodes(child: Child): (Node | string)[] {
  if (child === undefined) return [];
  return typeof child === 'string' || child instanceof Node ? [child] : child.flatMap(nodes);
}

/** Wraps each item in its own `tag` element. */
export function each(tag: keyof HTMLElementTagNameMap, contents: readonly Child[]): HTMLElement[] {
  return contents.map((it) => h(tag, {}, it));
}

/** A table's header row. */
export function headerRow(headers: readonly Child[]): HTMLElement {
  return h('tr', {}, ...headers.map((it) => h('th', { scope: 'col' }, it)));
}

/** Renders text with subscripts and superscripts, as in α_1^0, p2 and 10^6. */
export function label(text: string): readonly Node[] {
  return labelParts(text).flatMap((part) => {
    if (part.kind === 'plain') return powers(part.text);
    const low = part.below === '' ? undefined : h('sub', {}, part.below);
    const high = part.above === '' ? undefined : h('sup', {}, part.above);
    const scripts = low && high ? h('span', { class: 'scripts' }, high, low) : (low ?? high);
    return [h('span', { class: 'symbol' }, h('i', {}, part.base), scripts)];
  });
}

function powers(text: string): readonly Node[] {
  return text.split(/(10\^\d+)/u).map((part) => {
    const exponent = /^10\^(\d+)$/u.exec(part)?.[1];
    return exponent === undefined
      ? document.createTextNode(part)
      : h('span', {}, '10', h('sup', {}, exponent));
  });
}
