import { expect, test } from 'vitest';
import { typeOf } from '../../../../src/app/playground/files/file-type.js';

test.each([
  ['answer.chain.txt', '', 'chain'],
  ['answer', '000\n~p1 100', 'chain'],
  ['shop.run', 'web: order', 'run'],
  ['a.chain', 'sameview/proof 1', 'proof'],
  ['a.js', 'const header = `\nsameview/chain 1`;', 'algorithm'],
  ['run.txt', 'My run\np0: a! [] b?', 'run'],
  ['run.txt', 'Alice: a [] b?', 'run'],
  ['notes.txt', 'Is this the right answer?', undefined],
  ['notes.txt', 'Hello world!', undefined],
  ['server.log', 'listening', undefined],
  ['package.json', '{"type":"module"}', undefined],
])('the file %s with the text %j has the type %s', (name, text, type) => {
  expect(typeOf(name, text)).toBe(type);
});
