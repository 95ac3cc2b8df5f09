import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '../../../../../src/support/random.js';
import { damagedForms } from '../../../../../src/topics/algorithms/algorithm/messages/edits.js';
import { Forms } from '../../../../../src/topics/algorithms/algorithm/messages/forms.js';
import {
  mixturesOf,
  randomMixture,
} from '../../../../../src/topics/algorithms/algorithm/messages/mixtures.js';
import { PLAIN_DATA } from '../../../../../src/topics/algorithms/algorithm/messages/structure.js';
import { MessageTerm } from '../../../../../src/topics/algorithms/algorithm/messages/term.js';
import {
  formsText,
  signedText,
} from '../../../../../src/topics/algorithms/algorithm/messages/texts.js';
import { draws, law } from '../../../../law.js';
import { naiveMixtures } from '../../engine/adversary/byzantine/forgery-oracle.js';

const termOf = (message: unknown) => MessageTerm.of(PLAIN_DATA, message);

function formsOf(messages: readonly unknown[]): Forms {
  const forms = new Forms(false);
  for (const it of messages) forms.add(termOf(it));
  return forms;
}

const aLeaf = fc.constantFrom(0, 1, 'a', null);
const around = (part: fc.Arbitrary<unknown>) =>
  fc.oneof(aLeaf, fc.array(part, { maxLength: 2 }), fc.record({ a: part, b: aLeaf }));
const aMessage = around(around(aLeaf));
const textsOf = (all: readonly unknown[]) => all.map((it) => JSON.stringify(it)).sort();

law([fc.array(aMessage, { minLength: 1, maxLength: 5 }), aMessage, fc.nat()], {
  numRuns: draws(400),
})(
  'forgeries that combine parts of real messages are listed, counted, ' +
    'recognised and sampled correctly',
  (messages, other, seed) => {
    const [forms, expected] = [formsOf(messages), textsOf(naiveMixtures(messages))];
    const bounds = { most: 1e6, power: undefined, onBuilt: () => undefined };
    expect(textsOf(mixturesOf(forms, bounds).map((it) => it.message))).toEqual(expected);
    expect(forms.count()).toBe(expected.length);
    expect(forms.includes(termOf(other))).toBe(expected.includes(JSON.stringify(other)));
    const drawn = randomMixture(forms, new Random(seed), undefined)!;
    expect(expected).toContain(JSON.stringify(drawn.message));
  },
);

test.each([
  [[1, 0], '0 or 1'],
  [[2, 0, 1, 5, 'no'], '0–2, 5 or no'],
  [[[0, null], [1, 1], []], '[0 or 1, 1 or null] or []'],
  [[0, 2, 4, 6, 8, 10, 12], 'one of 7 values from 0 to 12'],
  [[{ 'a\u001b': 0 }], '{a␛: 0}'],
])('the set of messages %j is summarised as %s', (messages, text) => {
  expect(formsText(formsOf(messages), 3)).toBe(text);
});

test.each([
  [{ signer: 12, value: { signer: 0, value: 1 } }, '⟨1⟩₀,₁₂'],
  [{ tag: 'x', sig: { round: 2, signer: 1, value: 0 } }, '{tag: x, sig: ⟨round: 2, value: 0⟩₁}'],
  [{ sender: 1 }, undefined],
])('the message %j is written in signature notation as %s', (message, text) => {
  expect(signedText(termOf(message))).toBe(text);
});

test('malformed messages vary numbers, types, fields and lengths, but never the signer', () => {
  const message = { signer: 1, votes: [0] };
  const all = damagedForms(termOf(message), {
    model: { n: 4, f: 1, rounds: 1 },
    isSigned: true,
  }).map((it) => it.message);
  const votes = [[2], [-1], ['x'], [null], [], [0, 0], null];
  expect(all).toEqual(
    expect.arrayContaining([0, { signer: 1 }, ...votes.map((it) => ({ ...message, votes: it }))]),
  );
  expect(all.filter((it) => it !== 0 && (it as typeof message).signer !== 1)).toEqual([]);
});
