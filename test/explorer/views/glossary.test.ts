import { describe, expect, test } from 'vitest';
import { Explainer, termsOf } from '../../../src/explorer/views/glossary.js';
import * as groups from '../../../src/explorer/views/glossary-terms.js';

const terms = Object.values(groups).flatMap(termsOf);

describe('the explorer’s glossary', () => {
  test('gives each term its names and its meaning', () => {
    expect(terms.find(({ names }) => names[0] === 'view')?.names).toEqual(['view', 'α|p']);
    expect(terms.length).toBeGreaterThan(40);
    expect(terms.every(({ names, meaning }) => names[0] !== '' && meaning.length > 5)).toBe(true);
  });

  test('is used to mark each term’s first occurrence in a page’s text, even in the plural', () => {
    const text = 'Witnesses have the same view; a witness (of a zigzag path) has a viewer.';
    const found = new Explainer(terms).parts(text);
    expect(found.flatMap((part) => [part.opening, part.text, part.closing]).join('')).toBe(text);
    expect(
      found.flatMap(({ text: words, term }) => (term ? [[words, term.names[0]]] : [])),
    ).toEqual([
      ['Witnesses', 'witness'],
      ['view', 'view'],
      ['zigzag path', 'zigzag path'],
    ]);
  });
});
