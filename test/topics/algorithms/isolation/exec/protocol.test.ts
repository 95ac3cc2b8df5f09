import fc from 'fast-check';
import { expect, test } from 'vitest';
import { endOfMessage } from '../../../../../src/model/notation/forgery-notation.js';
import {
  LINE_TEXT,
  ProgramTurn,
  ProtocolError,
  parseGreeting,
  roundCommand,
} from '../../../../../src/topics/algorithms/isolation/external/protocol.js';
import { draws, law } from '../../../../law.js';

const N = 4;
const text = fc.string({ unit: 'binary' }).map((it) => it.replace(/[\r\n]/g, ' '));
const WORDS = 'rounds send all decide state end sameview early 0 1 3 4 -1 1.5 1e3 0x1'.split(' ');
const anyLine = fc
  .array(fc.oneof({ arbitrary: fc.constantFrom(...WORDS, '', '\t'), weight: 5 }, text), {
    maxLength: 4,
  })
  .map((words) => words.join(' '));

function turnOf(lines: readonly string[]): ProgramTurn {
  const turn = new ProgramTurn(N);
  for (const line of lines) turn.add(line);
  return turn;
}

law([fc.array(anyLine, { maxLength: 3 })], { numRuns: draws(4000) })(
  'any program output is either a valid reply, or a protocol error that is safe to print',
  (lines) => {
    let turn: ProgramTurn;
    try {
      turn = turnOf(lines);
    } catch (error) {
      expect(error).toBeInstanceOf(ProtocolError);
      expect((error as Error).message).toMatch(/^the program \P{Cc}{1,500}$/u);
      return;
    }
    for (const it of [turn.rounds ?? 0, turn.decision ?? 0])
      expect(Number.isSafeInteger(it) && it >= 0).toBe(true);
    for (const line of lines) expect(line).toMatch(/^\s*(rounds|send|decide|state)\b/);
  },
);

const optional = fc.option(text, { nil: undefined });

law([optional, fc.array(optional, { minLength: N, maxLength: N }), fc.boolean()])(
  'a receiver gets the message addressed to it unchanged, or else the "send all" message',
  (all, own, isReversed) => {
    const lines = [['all', all] as const, ...own.entries()].flatMap(([to, message]) =>
      message === undefined ? [] : [`send ${to} ${message}`],
    );
    const turn = turnOf(isReversed ? lines.toReversed() : lines);
    expect(own.map((_, to) => turn.messageTo(to))).toEqual(own.map((it) => it ?? all));
  },
);

test.each([
  [['send 4 x'], 'sends to "4", which is not a process'],
  [['send hello'], 'sends to "hello", which is not a process'],
  [['send 1 x', 'send 01 y'], '"send 1" twice'],
  [['decide 0', 'decide 0'], '"decide" twice'],
  [['decide -1'], '"-1" after "decide"'],
  [['decide null'], '"null" after "decide"'],
  [['byzantine 0 x'], '"0" after "byzantine"'],
  [['rounds'], '"" after "rounds"'],
])('a program’s reply with the lines %j is rejected', (lines, reason) => {
  expect(() => turnOf(lines)).toThrow(reason);
});

test('a program’s first line gives the protocol version, and may declare early decisions', () => {
  expect(parseGreeting('sameview 1')).toEqual([]);
  expect(parseGreeting('sameview 1 early')).toEqual(['early']);
  expect(parseGreeting('sameview 1 problem early')).toEqual(['problem', 'early']);
  expect(() => parseGreeting('sameview 1 late')).toThrow('not the greeting');
});

test('the "round" command sent to a program gives the number of messages, even empty ones', () => {
  const inbox = [' a b', ''].map((message, from) => ({ from, message }));
  expect(roundCommand(2, inbox)).toBe('round 2 2\n0  a b\n1 \n');
});

test('a "byzantine" line is rejected unless the program has declared that it prints them', () => {
  expect(() => new ProgramTurn(N, false).add('byzantine 1 x')).toThrow('unexpected');
});

const awkward = fc.string({ unit: fc.constantFrom(...'[](), \'"\\a', 'nothing') });

law([fc.oneof(text, awkward)])(
  'any one-line message can be written in execution notation and read back unchanged',
  (line) => {
    const written = LINE_TEXT.write(line);
    expect(endOfMessage(`${written},p1=0`, 0)).toBe(written.length);
    expect(written).not.toBe('nothing');
    expect(LINE_TEXT.read(written)).toBe(line);
  },
);

test('a message is quoted only if necessary, and cannot add a line', () => {
  expect(['1', '[0, 1]', '0,1', ''].map(LINE_TEXT.write)).toEqual(['1', '[0, 1]', "'0,1'", "''"]);
  for (const it of ['"1\\nreset"', '"1\\rreset"', '[1\n]'])
    expect(() => LINE_TEXT.read(it)).toThrow('line break');
});
