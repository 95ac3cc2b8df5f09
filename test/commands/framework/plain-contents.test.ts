import fc from 'fast-check';
import { expect } from 'vitest';
import {
  scanContents,
  scanPlainContents,
} from '../../../src/commands/framework/input/file-contents.js';
import { kindOf } from '../../../src/commands/framework/input/file-kind.js';
import { law, premise } from '../../law.js';

const piece = fc.constantFrom(
  'Some notes.\n',
  'n=3 f=1\n',
  '000 ~ 111\n',
  '# für Ada\n',
  'sameview/chain 1\n',
  'ｓａｍｅｖｉｅｗ/chain 1\n',
  'same\x1b[1mview/chain 1\n',
  '{ "format": "\\u0073ameview/chain" }',
  '{ "run": "check", "expect": {} }',
  '\0',
  '\ufeff',
);
const name = fc.constantFrom('a', 'a.txt', 'a.md', 'a.json', 'a.windows', 'a.chain.gz');

law([name, fc.array(piece, { maxLength: 4 })])(
  'the quick scan of a small file gives the same kind as the full one',
  async (path, pieces) => {
    const bytes = Buffer.from(pieces.join(''));
    const quick = scanPlainContents(bytes);
    if (premise(quick !== undefined) && quick) {
      expect(kindOf(path, quick)).toBe(kindOf(path, await scanContents([bytes], 'whole file')));
    }
  },
);
