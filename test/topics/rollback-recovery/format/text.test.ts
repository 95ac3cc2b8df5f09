import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readRun } from '../../../../src/topics/rollback-recovery/format/read.js';
import { formatRun } from '../../../../src/topics/rollback-recovery/format/write.js';
import { runFault } from '../../../../src/topics/rollback-recovery/run-fault.js';
import { draws, law } from '../../../law.js';
import { aCase } from '../runs.js';
import { readIn, runIn } from './run-in.js';
import { runToJson } from './run-to-json.js';

/** Messages are numbered as a reader meets them, so runs are compared as they are written. */
async function rewritten(text: string): Promise<string> {
  const result = await readIn(text);
  return formatRun(result.run, result.names);
}

describe('the text format for runs', () => {
  test('parses an example with checkpoints, sends, receives and a crash', async () => {
    expect(await runIn('p0: [] a! b? [] c! x\np1: a? b! c?  # received in time\n')).toStrictEqual({
      events: [
        [
          { kind: 'checkpoint' },
          { kind: 'send', message: 0 },
          { kind: 'receive', message: 1 },
          { kind: 'checkpoint' },
          { kind: 'send', message: 2 },
          { kind: 'crash' },
        ],
        [
          { kind: 'receive', message: 0 },
          { kind: 'send', message: 1 },
          { kind: 'receive', message: 2 },
        ],
      ],
      messages: [
        { from: 0, to: 1, lost: false, label: 'a' },
        { from: 1, to: 0, lost: false, label: 'b' },
        { from: 0, to: 1, lost: false, label: 'c' },
      ],
    });
  });

  test.each([
    'p0: =10 [before a] a!@13 b!-p1@3 c!p1@3 . .@12 (yes) x@4\np1: a? *m!\np2: *m?',
    'p0:\np1: []',
    'p0 bank: [] a!\np1 10.0.0.1:8080: a?\np2: .\np3 idle:',
    'p0: x!\np1: x? x',
    'p0: α₁! a-b.c!\np1: a-b.c? α₁?',
  ])('a run round-trips unchanged: %s', async (text) => {
    expect(await rewritten(text)).toBe(`sameview/run 1\n${text}\n`);
  });

  test('lines may be in any order; the header, comments and whitespace are ignored', async () => {
    expect(
      await rewritten('\ufeff# a run\r\n sameview/run 1\n\n\tp1 :\ta?\r\n  p0:   a!   \n'),
    ).toBe('sameview/run 1\np0: a!\np1: a?\n');
  });

  test.each([
    ['Pi: a!Pk b!-Pj@2\nPj:\nPk :[]', 'p0 Pi: a!p2 b!-p1@2\np1 Pj:\np2 Pk: []'],
    ['p2 shop: a!bank\np1 bank:', 'p0 bank:\np1 shop: a!p0'],
    ['P2: a!P1\nP₁: b!-p₂', 'p0 p1: b!-p1\np1 p2: a!p0'],
    ['λ:\u2005a!p2p\np2p:', 'p0 λ: a!p1\np1 p2p:'],
  ])('processes and receivers can be given by name: %j', async (text, written) => {
    expect(await rewritten(text)).toBe(`sameview/run 1\n${written}\n`);
  });

  test('each event records its line and column', async () => {
    const result = await readIn('p0: a!\n  p1:  [] a?\n');
    expect(result.placeOf?.({ process: 1, index: 1 })).toEqual({ line: 2, column: 11 });
  });

  test('control characters in names are replaced with visible symbols', async () => {
    expect(await rewritten('p0 a\u0007b: [c\u0007d]')).toBe('sameview/run 1\np0 a␇b: [c␇d]\n');
  });

  test('characters that the notation does not allow in process names are replaced', async () => {
    const events = Array.from({ length: 5 }, () => []);
    const names = [' a:b c ', 'a#b', 'c:', '', 'p4'];
    expect(formatRun({ events, messages: [] }, names)).toBe(
      'sameview/run 1\np0 a:b c:\np1 a_b:\np2 c_:\np3:\np4:\n',
    );
  });

  test('control messages, and only those, are written with a star', () => {
    const message = { from: 0, to: 1, lost: false };
    const messages = [
      { ...message, label: '*a' },
      { ...message, control: true },
      { ...message, control: true, label: 'b' },
    ];
    const sends = messages.map((_, m) => ({ kind: 'send', message: m }) as const);
    const events = [[{ kind: 'init', value: '' } as const, ...sends], []];
    expect(formatRun({ events, messages })).toBe(
      'sameview/run 1\np0: =_ m1!p1 *m2!p1 *b!p1\np1:\n',
    );
  });

  test('invalid or duplicate message names are replaced', async () => {
    const message = { from: 0, to: 1, lost: false };
    const messages = [
      { ...message, label: 'a b' },
      { ...message, label: 'm1' },
      { ...message, label: 'c' },
      { ...message, label: 'c' },
      message,
    ];
    const sends = messages.map((_, m) => ({ kind: 'send', message: m }) as const);
    const text = formatRun({
      events: [
        [{ kind: 'init', value: 'a (b)' }, ...sends, { kind: 'checkpoint', label: '[#1]' }],
        [],
      ],
      messages,
    });
    expect(text).toBe("sameview/run 1\np0: =a__b_ m1'!p1 m1!p1 m3!p1 m4!p1 m5!p1 [[_1_]\np1:\n");
  });
});

test('in JSON, process names are optional', async () => {
  const run = await runIn('p0: a!\np1: a?');
  expect(await readRun([Buffer.from(runToJson(run))])).toEqual({
    kind: 'run',
    run,
    names: ['p0', 'p1'],
    notes: [],
  });
});

law([aCase, fc.integer({ min: 7, max: 500 })], { numRuns: draws(500) })(
  'a run survives being written and read, as text and as JSON, in chunks of any size',
  async ({ run }, size) => {
    const text = formatRun(run);
    expect(await rewritten(text)).toBe(text);
    const names = run.events.map((_, p) => `host ${p}`);
    const json = runToJson(run, names).match(new RegExp(`.{1,${size}}`, 'gs'))!;
    expect(await readRun(json)).toMatchObject({ kind: 'run', run, names });
  },
);

law([aCase])('renaming p0, p1, … to Pi, Pj, … changes no parsed event', async ({ run }) => {
  const text = formatRun(run);
  const named = await readIn(text.replaceAll(/\bp(\d)/g, (_, p) => `P${'ijkl'[p]}`));
  expect(formatRun(named.run)).toBe(text);
  expect(named.names).toEqual(['Pi', 'Pj', 'Pk', 'Pl'].slice(0, run.events.length));
});

law([fc.string({ unit: 'grapheme', maxLength: 60 }), fc.constantFrom('p0: ', 'p0: a! ', '')], {
  numRuns: draws(1000),
})('any text gives a valid run or a diagnostic positioned in the text', async (text, head) => {
  const result = await readRun([Buffer.from(head + text)]);
  if (result.kind === 'run') expect(runFault(result.run)).toBeUndefined();
  else expect(result.diagnostic.at!.line).toBeLessThanOrEqual((head + text).split('\n').length);
});
