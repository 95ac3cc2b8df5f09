import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  formatFragment,
  hasPresentFlag,
  modeOf,
  parseFragment,
  withPresentFlag,
} from '../../src/explorer/url-fragment.js';
import { law } from '../law.js';

describe('the page’s URL', () => {
  law([
    fc.bigInt({ min: 0n, max: 10n ** 200n }),
    fc.option(fc.nat(999), { nil: undefined }),
    fc.constantFrom(undefined, 'process', 'graph'),
  ])('round-trips its link, process and tab', (link, process, tab) => {
    const address = { link, process, tab };
    expect(parseFragment(formatFragment(address))).toEqual(address);
  });

  law([fc.string()])('yields only well-formed fields, even from arbitrary text', (text) => {
    const { link, process, tab } = parseFragment(`#${text}`);
    expect([link ?? 0n, process ?? 0, tab ?? 'graph']).toEqual([
      expect.any(BigInt),
      expect.any(Number),
      expect.stringMatching(/^[a-z-]+$/),
    ]);
  });

  test.each([
    ['', 'lesson'],
    ['#lesson=view&link=7', 'lesson'],
    ['#proof', 'proof'],
    ['#link=7&lesson=view', 'proof'],
    ['#nonsense', 'proof'],
  ])('"%s" selects the mode %s', (hash, mode) => {
    expect(modeOf(hash, ['lesson', 'proof'], 'lesson')).toBe(mode);
    expect(modeOf(hash, ['lesson', 'proof'], 'proof')).toBe(hash === '' ? 'proof' : mode);
  });

  test.each([
    ['#link=7&process=p3&tab=process', { link: 7n, process: 3, tab: 'process' }],
    ['#link=-7&process=3&tab=%3Cimg%3E', { link: undefined, process: undefined, tab: undefined }],
    ['', { link: undefined, process: undefined, tab: undefined }],
  ])('%s is parsed field by field, ignoring invalid fields', (hash, expected) => {
    expect(parseFragment(hash)).toEqual(expected);
  });
});

test.each([
  ['', '#present'],
  ['#proof', '#proof&present'],
  ['#lesson=trick', '#lesson=trick&present'],
  ['#tab=presented', '#tab=presented&present'],
])('the flag for a presentation is added to "%s", and removed again', (plain, presented) => {
  for (const hash of [plain, presented]) {
    expect([withPresentFlag(hash, false), withPresentFlag(hash, true)]).toEqual([plain, presented]);
    expect(hasPresentFlag(hash)).toBe(hash === presented);
  }
});
