import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { expect, test } from 'vitest';
import { text } from '../../../src/draw/layout/items.js';
import { arialWidth } from '../../../src/draw/render/arial.js';
import { elements } from '../../../src/draw/render/svg.js';
import { ISOLATION_RULES } from '../../../src/draw/render/svg-isolation.js';
import { withColoursOfPage } from '../../../src/draw/render/svg-style.js';
import { SVG_FILES } from './svg-files.js';

function descendants(element: XmlElement): readonly XmlElement[] {
  return element.children.flatMap((child) =>
    child instanceof XmlElement ? [child, ...descendants(child)] : [],
  );
}

/** Why Inkscape or LibreOffice would misread an element, if they would. */
function faultOf(element: XmlElement): string | undefined {
  const { name, attributes } = element;
  const paint = attributes['fill'] ?? attributes['stroke'];
  if (/^(rect|path|circle)$/.test(name) || /^sv-(?!layer)/.test(attributes['class'] ?? ''))
    if (!/^(#\w{6}|none)$/.test(paint ?? '')) return `a ${name} has no colour of its own`;
  if (name === 'use' && !attributes['xlink:href']) return 'a use has no xlink:href';
  if (attributes['text-anchor'] && descendants(element).length > 0)
    return `"${element.text}" has spans and an anchor`;
  return undefined;
}

test.each(Object.entries(SVG_FILES))('the SVG file for %s is portable', async (kind, draw) => {
  const root = parseXml(await draw()).root!;
  const all = descendants(root);
  expect(all.flatMap((it) => faultOf(it) ?? [])).toEqual([]);
  expect(root.attributes['font-family']).toMatch(/^Arial,/);
  const sheet = all.find(({ name }) => name === 'style')?.text ?? '';
  const ownRules = sheet.replace(ISOLATION_RULES.join('\n'), '');
  expect(ownRules !== '').toBe(['pair', 'animation'].includes(kind));
});

const AT = { x: 100, y: 0 };

test('a text with spans starts where its anchor puts it in Arial, except on a page', () => {
  const label = [text(AT, 'end', 'to p1', 10, 'note')];
  // "to p" is 1.68 em wide, and the subscript 0.42 em.
  expect(elements(label, 1, 'light')).toContain(' x="79" ');
  expect(elements(label)).toMatch(/ x="100" .* text-anchor="end"/);
});

test('an accent has no width, and an ideograph is square', () => {
  expect([arialWidth('Í'), arialWidth('界')]).toEqual([arialWidth('I'), 1]);
});

test('each relation sign is a path of its own, and its witness is text', () => {
  const drawn = (label: string) => elements([text(AT, 'middle', label, 15, 'relation')]);
  const signs = ['∼', '≁', '≈'].map(drawn);
  for (const sign of signs) expect(sign).toMatch(/^<path [^<]*\/>$/);
  expect(new Set(signs).size).toBe(3);
  for (const witness of ['p2', 'Ann'])
    expect(drawn(`~${witness}`).replace(/<\/?t.*?>/g, '')).toMatch(RegExp(`^<path .*>${witness}$`));
});

test('a file that a page shows takes its colours, and keeps its text', () => {
  const label = [text(AT, 'start', 'a fill="#ffffff"', 10, 'note')];
  expect(withColoursOfPage(elements(label, 1, 'light'))).toBe(elements(label));
});
