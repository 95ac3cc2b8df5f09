import fc from 'fast-check';
import { expect } from 'vitest';
import { LineEndings } from '../../../src/support/input/lines.js';
import { law } from '../../law.js';

const chunks = fc.array(
  fc.string({ unit: fc.constantFrom('a', '\r', '\n') }).map((text) => Buffer.from(text)),
);

law([chunks], { numRuns: 1000 })(
  'every line ends with one line feed, the last one too, in whatever chunks the text arrives',
  (all) => {
    const endings = new LineEndings();
    const text = Buffer.concat([...all.map((it) => endings.write(it)), endings.end()]).toString();
    const unified = Buffer.concat(all).toString().replace(/\r\n?/g, '\n');
    expect(text).toBe(unified === '' || unified.endsWith('\n') ? unified : `${unified}\n`);
  },
);
