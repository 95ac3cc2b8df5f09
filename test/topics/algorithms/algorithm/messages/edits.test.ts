import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '../../../../../src/support/random.js';
import { MessageEdits } from '../../../../../src/topics/algorithms/algorithm/messages/edits.js';
import { PLAIN_DATA } from '../../../../../src/topics/algorithms/algorithm/messages/structure.js';
import { MessageTerm } from '../../../../../src/topics/algorithms/algorithm/messages/term.js';
import { draws, slowLaw } from '../../../../law.js';

const termOf = (message: unknown) => MessageTerm.of(PLAIN_DATA, message);

// JavaScript lists integer keys first and in ascending order, whenever they were added.
const aKey = fc.constantFrom('kind', 'value', '0', '1');
const aLeaf = fc.constantFrom(0, 1, 'vote', null);
const aRecord = (part: fc.Arbitrary<unknown>) => fc.dictionary(aKey, part, { maxKeys: 3 });
const aMessage = aRecord(fc.oneof(aLeaf, aRecord(aLeaf), fc.array(aLeaf, { maxLength: 2 })));

slowLaw([fc.array(aMessage, { minLength: 2, maxLength: 4 }), fc.nat()], { numRuns: draws(800) })(
  'a message that is built after several edits has exactly the content that the edits gave it',
  (messages, seed) => {
    const [sent, random] = [messages.map(termOf), new Random(seed)];
    const model = { n: 3, f: 1, rounds: 1 };
    const edits = new MessageEdits([sent], { model, isSigned: false, damages: true });
    let term = sent[0]!;
    for (let count = 0; count < 3; count++) {
      term = edits.randomEdit(term, 1, random);
      for (const { term: edited } of edits.of(term, 1))
        expect(termOf(edited.message).key).toBe(edited.key);
    }
  },
);

test('a record that has gained an integer key keeps each value under its own key', () => {
  const record = termOf({ kind: 'vote' }).withEntryOf(termOf({ 2: 0 }), 0);
  expect(record.withParts([termOf('veto'), termOf(1)]).message).toEqual({ kind: 'veto', 2: 1 });
});

test('an edit replaces one part of a message by a part of another', () => {
  const sent = [
    { kind: 'vote', value: 0 },
    { kind: 'veto', value: 1 },
  ].map(termOf);
  const model = { n: 3, f: 1, rounds: 1 };
  const edits = new MessageEdits([sent], { model, isSigned: false, damages: false });
  const replaced = [...edits.of(sent[0]!, 1)].filter(({ kind }) => kind === 'replaced');
  expect(replaced.map(({ term }) => term.message)).toEqual(
    expect.arrayContaining([
      { kind: 'veto', value: 0 },
      { kind: 'vote', value: 1 },
    ]),
  );
});
