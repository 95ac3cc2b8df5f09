import fc from 'fast-check';
import { expect } from 'vitest';
import { lookAhead } from '../../../src/proof/read/look-ahead.js';
import { PlainStart } from '../../../src/proof/read/plain-start.js';
import { openInput } from '../../../src/support/input/input.js';
import { law, premise } from '../../law.js';

const aLine = fc.oneof(
  { weight: 5, arbitrary: fc.constantFrom('~p1 000 p0@1-p2', '~ 100 p0@1 # α_j^i', '', ' # x') },
  fc.constantFrom('~ α_j^i', '~ 000 p0@k', '~ 000 p0@1-p_j', '111 ~ 111', 'A := 000', '~pj 000'),
);

law([fc.array(aLine), fc.nat(80)])(
  'the shortcut for plain links finds statements exactly if the parser does',
  async (lines, cut) => {
    const text = ['sameview/chain 1', 'n=3 f=1', '000', ...lines, ''].join('\n');
    premise(new PlainStart().add(Buffer.from(text)));
    const hasStatements = async (...chunks: string[]) =>
      (await lookAhead(await openInput(chunks), {})).hasStatements;
    // A comment above the header leaves the whole text to the parser.
    const expected = await hasStatements(`#\n${text}`);
    expect(await hasStatements(text.slice(0, cut), text.slice(cut))).toBe(expected);
  },
);
