import { expect, test } from 'vitest';
import type { LogOptions } from '../../../../src/topics/rollback-recovery/format/log/read-log.js';
import { readRun } from '../../../../src/topics/rollback-recovery/format/read.js';
import {
  byCode,
  codesWithoutRow,
  found,
  type RejectionCase,
  testRejections,
} from '../../../refusals.js';

const LOG: LogOptions = { crash: /crash/i };

const AS_TEXT: readonly RejectionCase<string>[] = [
  ['an empty file', '', 'run.empty', '1:1'],
  ['only comments', '# nothing\n', 'run.empty', '1:10'],
  ['received but never sent', 'p0: []\np1: [] a?', 'run.received-unsent', '2:8'],
  ['received twice by the same', 'p0: a!\np1: a? [] a?', 'run.received-twice', '2:11'],
  ['received by two', 'p0: a!\np1: a?\np2: [] a?', 'run.received-twice', '3:8'],
  ['sent twice by the same', 'p0: a! a!\np1: a?', 'run.sent-twice', '1:8'],
  ['sent by two', 'p0: a!\np1: a? a!', 'run.sent-twice', '2:8'],
  ['a causal cycle of two', 'p0: b? a!\np1: [] a? b!', 'run.cycle', '1:5'],
  [
    'a causal cycle of three, away from the start',
    'p0: [] z!\np1: z? c? a!\np2: a? b!\np3: b? c!',
    'run.cycle',
    '2:8',
  ],
  [
    'a causal cycle of six',
    'p0: f? a!\np1: a? b!\np2: b? c!\np3: c? d!\np4: d? e!\np5: e? f!',
    'run.cycle',
    '1:5',
  ],
  [
    'a causal cycle of seven',
    'p0: g? a!\np1: a? b!\np2: b? c!\np3: c? d!\np4: d? e!\np5: e? f!\np6: f? g!',
    'run.cycle',
    '1:5',
  ],
  [
    'received before it is sent, by the next in line',
    'p0: a!\np1: [] b? a?\np2: x! b!\np3: y!\n',
    'run.no-receiver',
    '3:5',
  ],
  ['a process without a line', 'p0: []\np2: []', 'run.process-range', '2:1'],
  ['a message to p0 where they count from 1', 'P1: a!P0\nP2:', 'run.process-range', '1:7'],
  ['a cycle where they count from 1', 'P1: a? b!\nP2: b? a!', 'run.cycle', '1:5'],
  ['a line for a process far away', '  p17: []', 'run.process-range', '1:3'],
  [
    'a message to a process that is not there',
    'p0: [] a!p17 b!\np1: b?',
    'run.process-range',
    '1:10',
  ],
  [
    'a lost message to a process that is not there',
    'p0: [] gone!-p7@2',
    'run.process-range',
    '1:14',
  ],
  ['too many processes', 'p0: []\np10000: []', 'run.processes', '2:1'],
  ['two processes with a name', 'p0 a: []\np1 a : []', 'run.name-twice', '2:1'],
  ['a name of another process', 'p0 p1: []\np1: []', 'run.name-twice', '2:1'],
  ['two lines for a process', 'p0: []\np1: []\np0: []', 'run.process-twice', '3:1'],
  ['an event after the crash', 'p0: a! x []\np1: a?', 'run.after-crash', '1:10'],
  ['a crash in the middle of two', 'p0: x x', 'run.after-crash', '1:7'],
  ['an initial state later on', 'p0: [] =1', 'run.initial-state', '1:8'],
  ['a lost message that arrives', 'p0: a!-p1\np1: a?', 'run.received-though-lost', '2:5'],
  ['a message received by another', 'p0: a!p2\np1: a?\np2:', 'run.wrong-receiver', '2:5'],
  ['a message to p0 that another receives', 'p0:\np1: a!p0\np2: a?', 'run.wrong-receiver', '3:5'],
  ['a message to itself', 'p0: [] a! a?', 'run.to-itself', '1:8'],
  ['a message to itself, received first', 'p0: a? a!', 'run.to-itself', '1:8'],
  ['a message addressed to itself', 'p0: a!p0', 'run.to-itself', '1:5'],
  ['a message that is not received, with one process', 'p0: [] [] a!', 'run.no-receiver', '1:11'],
  ['a message that is not received, behind another', 'p0: b! a!\np1: b?', 'run.no-receiver', '1:8'],
  ['a message of the protocol that is not received', 'p0: *a!', 'run.no-receiver', '1:5'],
  ['a word that is no event', 'p0: [] hello', 'format.syntax', '1:8'],
  ['a blank of another kind', 'p0: \v[]', 'format.syntax', '1:5'],
  ['events without a blank between', 'p0: a!b! c!', 'format.syntax', '1:7'],
  ['a checkpoint that is not closed', 'p0: [half', 'format.syntax', '1:5'],
  ['a line without a process', 'p0: []\n[] a!', 'format.syntax', '2:1'],
  ['a name without a number, after a number', 'p0: []\n  alice: []', 'format.syntax', '2:3'],
  ['a title that looks like a name', 'Exercise:\np0: []', 'format.syntax', '2:1'],
  ['two lines for a name', 'Pi: []\nPj: []\nPi: []', 'run.process-twice', '3:1'],
  ['a message to an unknown name', 'Pi: [] a!Pk\nPj:', 'run.process-range', '1:10'],
  ['a message to an unknown name, counting from 1', 'p1: a!Pk\np2:', 'run.process-range', '1:7'],
  ['a cycle among names', 'Pi: b? a!\nPj: a? b!', 'run.cycle', '1:5'],
  ['a word before the process', 'the p0: []', 'format.syntax', '1:1'],
  ['a name without a blank before it', 'p0: []\n  p1bank: []', 'format.syntax', '2:3'],
  ['a line without a colon', 'p0 []', 'format.syntax', '1:1'],
  ['a lost message that does not say to whom', 'p0: a!-', 'format.syntax', '1:7'],
  ['round 0', 'p0: a! b!@0', 'format.syntax', '1:8'],
  ['a version that is not known', 'sameview/run 2\np0: []', 'format.version', '1:1'],
  ['a version that is no version', 'sameview/run 1.0\np0: []', 'format.version', '1:1'],
  ['the header of another format', 'sameview/chain 1\np0: []', 'format.other', '1:1'],
  ['a header in the middle', 'p0: []\nsameview/run 1', 'format.syntax', '2:1'],
  ['a NUL byte', 'p0: []\np1: a\0!', 'format.encoding', '2:6'],
];

const json = (messages: string, events: string): string =>
  `{"format":"sameview/run","version":1,\n"messages":${messages},\n"events":${events}}`;
const AB = '[{"from":0,"to":1}]';

const AS_JSON = byCode({
  'run.names': [
    [
      'fewer names than processes',
      `{"format":"sameview/run","version":1,"names":["a"],"messages":[],"events":[[],[]]}`,
      '1:46 #/names',
    ],
  ],
  'run.empty': [['no processes', json('[]', '[]'), '3:10 #/events']],
  'format.version': [
    ['another version', '{"format":"sameview/run","version":2}', '1:36 #/version'],
  ],
  'format.schema': [
    ['no messages', '{"format":"sameview/run","version":1,"events":[]}', '1:1 #'],
    [
      'a kind of event that there is not',
      json('[]', '[[{"kind":"sleep"}]]'),
      '3:20 #/events/0/0/kind',
    ],
    ['a send without its message', json('[]', '[[{"kind":"send"}]]'), '3:12 #/events/0/0'],
    [
      'a field that this kind of event has not',
      json('[]', '[[{"kind":"crash","value":"1"}]]'),
      '3:36 #/events/0/0/value',
    ],
    ['round 0', json('[]', '[[{"kind":"compute","round":0}]]'), '3:38 #/events/0/0/round'],
    ['a message from p−1', json('[{"from":-1,"to":1}]', '[[],[]]'), '2:21 #/messages/0/from'],
  ],
  'format.duplicate-key': [['a key twice', json('[{"from":0,"to":1,"to":0}]', '[[],[]]'), '2:30']],
  'run.process-range': [
    [
      'a message to a process that is not there',
      json('[{"from":0,"to":2}]', '[[],[]]'),
      '2:28 #/messages/0/to',
    ],
    [
      'a message from a process that is not there',
      json('[{"from":2,"to":0}]', '[[],[]]'),
      '2:21 #/messages/0/from',
    ],
  ],
  'run.to-itself': [
    ['a message to itself', json('[{"from":0,"to":0}]', '[[],[]]'), '2:13 #/messages/0'],
  ],
  'run.never-sent': [['a message that is never sent', json(AB, '[[],[]]'), '2:13 #/messages/0']],
  'run.message-range': [
    [
      'an event of a message that is not in the list',
      json(AB, '[[{"kind":"send","message":1}],[]]'),
      '3:37 #/events/0/0/message',
    ],
    [
      'an event of a message, and there is none',
      json('[]', '[[{"kind":"send","message":0}]]'),
      '3:37 #/events/0/0/message',
    ],
  ],
  'run.wrong-sender': [
    [
      'a message sent by another',
      json(AB, '[[],[{"kind":"send","message":0}]]'),
      '3:40 #/events/1/0/message',
    ],
  ],
  'run.processes': [
    [
      'too many processes in a document',
      json('[]', `[${'[],'.repeat(10_000)}[]]`),
      '3:30011 #/events/10000',
    ],
  ],
  'format.syntax': [['text that ends too early', '{"format":"sameview/run","version":1,', '1:38']],
});

const event = (text: string, host: string, clock: string): string => `${text}\n${host} ${clock}\n`;
const SENT = event('send', 'a', '{"a":1}');

const LINES = '{"host":"a","clock":{"a":1}}\n{"id":"a", "clock":{"a":3}}';
const STATES = [2, 4]
  .map((i) => `${i}: <Do>\n/\\ host = "a"\n/\\ clock = (a :> ${i - 1})\n`)
  .join('');
const UPLOADED = '(?<host>\\S+) (?<clock>{.*}) (?<event>.*)';

const LOGGED = byCode({
  'log.no-event': [
    ['a log without events', 'nothing\nto see', '1:1'],
    ['an expression and no log', `${UPLOADED}\n`, '2:1'],
  ],
  'log.layout': [['two clocks on each line', 'a {"a":1} tells b {"b":1}', '1:1']],
  'log.checkpoint': [['a restored checkpoint', 'a {"a":1} restored checkpoint', '1:3']],
  'log.expression': [
    ['an expression without a host', '(?<clock>.*) (?<event>.*)\n\n{}', '1:1'],
    ['an expression that is none', `${UPLOADED})\n\na {"a":1} x`, '1:1'],
    ['a separator that is no expression', `${UPLOADED}\n(\na {"a":1} x`, '2:1'],
  ],
  'format.encoding': [['a NUL byte', 'a\0 \0{\0', '1:2']],
  'log.clock': [
    ['a clock without numbers', SENT + event('oops', 'b', '{b:one}'), '4:3'],
    ['numbers that count no events', event('x', 'a', '[1, 0]') + event('y', 'a', '[1, 1]'), '2:3'],
    ['clocks with and without names', event('x', 'a', '{"a":1}') + event('y', 'a', '{2}'), '4:3'],
    ['a clock with a fraction', event('oops', 'b', '{"b":1.5}'), '2:3'],
    ['a clock without its own host', SENT + event('oops', 'b', '{"a":1}'), '4:3'],
    [
      'numbers that another host has for itself',
      event('x', 'a', '[1]') + event('x', 'b', '[1]'),
      '2:3',
    ],
    [
      'clocks in JSON, with and without names',
      '{"host":"a","clock":{"a":1}}\n{"host":"a","clock":[2]}',
      '2:13',
    ],
  ],
  'log.clock-gap': [
    ['a clock that leaves a number out', SENT + event('again', 'a', '{"a":3}'), '4:3'],
    ['two events with the same count', SENT + event('again', 'a', '{"a":1,"b":1}'), '4:3'],
    [
      'a clock that forgets',
      SENT + event('r', 'b', '{"b":1,"a":1}') + event('s', 'b', '{"b":2}'),
      '6:3',
    ],
    ['a clock in JSON that leaves a number out', LINES, '2:12'],
    ['a clock of TLC that leaves a number out', STATES, '6:12'],
  ],
  'log.unknown-event': [
    ['a clock that has seen what is not there', SENT + event('r', 'b', '{"b":1,"a":2}'), '4:3'],
    ['a clock that knows a host that is not there', event('r', 'b', '{"b":1,"c":1}'), '2:3'],
  ],
  'run.cycle': [
    [
      'three clocks that all know each other',
      ['a', 'b', 'c'].map((host) => event('x', host, '{"a":1,"b":1,"c":1}')).join(''),
      '2:3',
    ],
    [
      'clocks that know each other',
      event('r', 'a', '{"a":1,"b":1}') + event('s', 'b', '{"a":1,"b":1}'),
      '2:3',
    ],
  ],
});

const reading = (log?: LogOptions) => async (text: string) => {
  const result = await readRun([Buffer.from(text)], log);
  return result.kind === 'run' ? undefined : found(result.diagnostic);
};

testRejections('as text', AS_TEXT, reading());
testRejections('as JSON', AS_JSON, reading());
testRejections('in a log', LOGGED, reading(LOG));

const TWO = '=== one\na {"a":1} x\n===\n\n=== two\na {"a":1} x\n';
const [separator, parser] = [/^===(?: (?<trace>\w+))?$/, /^(?:(?<host>\w+) )?(?<clock>{.*})? x$/];

const WITH_OPTIONS: readonly RejectionCase<readonly [log: string, options: LogOptions]>[] = [
  ['no execution is chosen', [TWO, { separator }], 'log.execution', '1:1'],
  [
    'the selected execution does not exist, and the log has text before its first separator',
    [`a\n${TWO}`, { separator, execution: '4' }],
    'log.execution',
    '1:1',
  ],
  ['the log has one execution', [SENT, { execution: '2' }], 'log.execution', '1:1'],
  ['the log has no execution', ['===\n===\n', { separator }], 'log.execution', '1:1'],
  ['an event has no host', ['{"a":1} x', { parser }], 'log.clock', '1:1'],
  ['an event has no clock', ['a  x', { parser }], 'log.clock', '1:5'],
  [
    'two events have the same count, though some may be missing',
    [SENT + event('x', 'a', '{"a":2}') + SENT, { isIncomplete: true }],
    'log.clock-gap',
    '6:3',
  ],
];

testRejections('a log that is read with explicit options', WITH_OPTIONS, ([log, options]) =>
  reading(options)(log),
);

test('every run.* and log.* error code has a test case', () => {
  const codes = [...AS_TEXT, ...AS_JSON, ...LOGGED, ...WITH_OPTIONS].map(([, , code]) => code);
  expect(codesWithoutRow(/^(run|log)\./, ['run.too-large', ...codes])).toEqual([]);
});
