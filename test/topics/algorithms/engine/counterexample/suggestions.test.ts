import { expect, test } from 'vitest';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import type { Request } from '../../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { slowTest } from '../../../../law.js';

type Message = { readonly value: number } & Record<string, unknown>;

/** p0 sends its input with some other fields, and a process decides the last value it gets. */
function following(extra: (p: number) => object): Algorithm<{ p: number; value: number }, Message> {
  return {
    name: 'following',
    rounds: () => 2,
    init: (p, _n, _f, value) => ({ p, value }),
    send: ({ p, value }, round) => (p === 0 && round === 2 ? { value, ...extra(p) } : undefined),
    receive: ({ p, value }, _, inbox) => ({ p, value: inbox.at(-1)?.message.value ?? value }),
    decide: ({ value }) => value,
  };
}

function suggestionsOn(algorithm: Algorithm, more: Partial<Request> = {}): unknown {
  const asked = {
    n: 4,
    f: 1,
    validity: 'sender',
    properties: ['validity'],
    explain: true,
  } as const;
  const result = refute(algorithm, { ...asked, failures: 'byzantine', ...more });
  return result.kind === 'refuted' ? (result.suggestions ?? []) : result.kind;
}

test.each([
  ['signer', ['signatures']],
  ...['signers', 'sig', 'signer_id', 'signedBy', 'senderSig'].map((it) => [
    it,
    ['signature-field'],
  ]),
  ...['signal', 'design'].map((it) => [it, []]),
] as [string, string[]][])(
  'a counterexample that forges a field named %s gets the signature hints %j',
  (field, expected) => {
    expect(suggestionsOn(following((p) => ({ [field]: p })))).toEqual(expected);
  },
);

slowTest('a counterexample gets a hint if its signatures name a signer but sign no data', () => {
  const withProof = (more: object) => following((signer) => ({ proof: { signer, ...more } }));
  expect(suggestionsOn(withProof({}), { signatures: true })).toEqual(['empty-signatures']);
  expect(suggestionsOn(withProof({ round: 2 }), { signatures: true })).toEqual([]);
});

test('a violation mentions that a process does not hear from itself, if that is the cause', () => {
  const readingIn = (rounds: readonly number[]): ReturnType<typeof following> => ({
    ...following(() => ({})),
    receive: (state, round, [first]) =>
      rounds.includes(round) ? { ...state, value: first?.message.value ?? 0 } : state,
  });
  expect(suggestionsOn(readingIn([2]))).toEqual(['own-message']);
  // Here p0 loses its input in round 1, before it sends anything.
  expect(suggestionsOn(readingIn([1, 2]))).toEqual([]);
});
