import { expect, test } from 'vitest';
import { namedCell } from '../../../src/draw/model/picture.js';
import { render } from '../../../src/draw/output/render.js';
import { linkTable } from '../../../src/report/figure-content/table/small-tables.js';
import { x } from '../../notation.js';
import { excerptOf, PICTURES } from '../examples.js';

test('custom process names are escaped and numbering applies, but the title is not escaped', () => {
  const names = { processes: ['Ann; end'], first: 1 };
  const cells = PICTURES.link.cells.map((it) => namedCell(it, names));
  const lines = render({ ...PICTURES.link, cells }, { format: 'mermaid' }).split('\n');
  expect(lines[1]).toBe('  accTitle: α_1^0 ~p1 α_2^0: p1 has the same view; p2 does not');
  expect(lines.slice(3, 5)).toEqual([
    '  participant p0 as Ann#59; #101;nd',
    '  participant p1 as p2',
  ]);
});

test('if only some processes are drawn, exactly those are participants', () => {
  const inputs = '0'.repeat(30);
  const pair = excerptOf({ n: 30, f: 1, rounds: 1 }, [x(inputs), x(`${inputs} p0@1-p29`)]);
  const picture = linkTable(pair, {});
  const drawn = render(picture, { format: 'mermaid' });
  expect(drawn).toContain('  participant p29\n');
  expect(drawn).toContain('Note over p0,p29: round 1');
});

test('a long note wraps, and a figure that Mermaid would refuse is not written', () => {
  const withNote = (note: string) =>
    render({ ...PICTURES.link, notes: [note] }, { format: 'mermaid' });
  expect(withNote('short')).toMatch(/: short\n$/);
  expect(withNote('word '.repeat(20))).toMatch(/:wrap: word word/);
  expect(() => withNote('word '.repeat(10_000))).toThrow('Mermaid shows at most 50,000');
});
