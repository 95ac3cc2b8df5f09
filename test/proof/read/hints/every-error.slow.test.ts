import fc from 'fast-check';
import { expect } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { draws, law, premise } from '../../../law.js';
import { LEMMAS, PROOFS } from '../../fix/drafts.js';
import { chainBytes, damaged } from '../reading.js';

const CHAINS = Object.values(PROOFS).map((lines) => `sameview/chain 1\n${lines.join('\n')}\n`);

/** Parts of the notation, and of what people write instead. */
const PIECES = [
  ...'~≈=@:-,;.^_{}()?!/*…αβXPpknr0123 \n–₁²×',
  ...[':=', '..', ' p3', '@0', '@9', '-9', '99999', '+1+1+1+1+1', ' first=1', '\\foo', '//'],
  ...[' for k<n', ' for z=1', '\nfor k<2\n', ' crashes in round 1', ', p0 '],
];

const slip = fc.record({
  place: fc.nat(),
  removed: fc.constantFrom(0, 0, 1, 1, 3),
  added: fc.constantFrom('', ...PIECES),
});

const mistyped = fc
  .tuple(
    fc.constantFrom(...CHAINS, LEMMAS),
    fc.array(fc.noBias(slip), { minLength: 1, maxLength: 2 }),
  )
  .map(([proof, slips]) =>
    slips.reduce((text, { place, removed, added }) => {
      const at = place % text.length;
      return text.slice(0, at) + added + text.slice(at + removed);
    }, proof),
  );

const drafts = fc.oneof(
  { weight: 3, arbitrary: mistyped },
  { weight: 1, arbitrary: damaged(chainBytes) },
);

// With --hints few, no cause or fix can stand in for the reader's own hint.
law([drafts, fc.constantFrom('', '--strict')], { numRuns: draws(4000) })(
  'every syntax error and every round that does not exist gets a hint',
  async (stdin, strict) => {
    const { stdout } = await sameview(`check - --json --all --hints few ${strict}`, { stdin });
    const { diagnostics = [] } = JSON.parse(stdout);
    const errors = diagnostics.filter(({ code }: { code: string }) =>
      ['format.syntax', 'execution.round-range'].includes(code),
    );
    if (premise(errors.length > 0)) {
      expect(errors.filter(({ hint }: { hint?: string }) => !hint)).toEqual([]);
    }
  },
);
