import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Explainer, parseGlossary } from '../../../src/explorer/views/glossary.js';

const SOURCE = 'docs/reference/glossary.md';
const groups = parseGlossary(readFileSync(SOURCE, 'utf8'));
const terms = groups.flatMap((group) => group.terms);

describe('the glossary of the documentation', () => {
  test('has a group of terms for each topic, each term with its meaning', () => {
    expect(groups.map(({ title }) => title)).toEqual([
      'The lower bound',
      'Figures',
      'Checks and scenarios',
      'Rollback-recovery',
      'State machine replication',
    ]);
    expect(terms.find(({ names }) => names[0] === 'view')?.names).toEqual(['view', 'α|p']);
    expect(terms.length).toBeGreaterThan(40);
    expect(terms.every(({ names, meaning }) => names[0] !== '' && meaning.length > 5)).toBe(true);
  });

  test('is used to mark each term’s first occurrence in a page’s text, even in the plural', () => {
    const text = 'Witnesses have the same view; a witness of a zigzag path has a viewer.';
    const found = new Explainer(terms).parts(text);
    expect(found.map((part) => part.text).join('')).toBe(text);
    expect(
      found.flatMap(({ text: words, term }) => (term ? [[words, term.names[0]]] : [])),
    ).toEqual([
      ['Witnesses', 'witness'],
      ['view', 'view'],
      ['zigzag path', 'zigzag path'],
    ]);
  });
});
