import type { LogOptions } from '../../../../../src/topics/rollback-recovery/format/log/read-log.js';
import { testMessages } from '../../../../refusals.js';
import { wordsOn } from '../run-in.js';

/** An event in the layout of ShiViz: its text, and on the next line its host and clock. */
const event = (text: string, host: string, clock: string): string => `${text}\n${host} ${clock}\n`;

/** With one event per line, whose text may be missing. */
const ONE_LINE = /^(?<host>\S+) (?<clock>\{.*?\})(?: (?<event>.*))?$/;

/** Two states that follow each other at once, and something behind them that is no state. */
const LATER_STATES = `State 10: <Step line 3>
/\\ Log = <<1,
2>>
/\\ Host = "a"
/\\ Clock = <<1>>
11: <Step line 3>
/\\ Host = "a"
/\\ Clock = <<2>>

Compare 12: <Step line 3>
/\\ Host = "a"
/\\ Clock = <<3>>
`;

const UPLOADED = '(?<host>\\S+) (?<clock>{.*}) (?<event>.*)';

const STATES = `1: <Initial predicate>
/\\ Host = "a"
/\\ Clock = [a |-> 0]

2: <Step line 3>
/\\ Host = "a"
/\\ Clock = (a :> 1)

3: <Stutter line 4>
/\\ Host = "a"

4: <Stutter line 4>
/\\ Clock = (a :> 7)
`;

/** Logs, and how they are read. The file of words has the run and the notes of each. */
const LOGS: readonly (readonly [what: string, log: string, options?: LogOptions])[] = [
  [
    'a host that learns of an event through another one gets no message from its host',
    event('x', 'a', '{"a":1}') +
      event('x', 'b', '{"a":1,"b":1}') +
      event('x', 'c', '{"a":1,"b":1,"c":1}'),
  ],
  [
    'a host that learns of two events that do not know each other gets two messages',
    event('x', 'a', '{"a":1}') +
      event('x', 'b', '{"b":1}') +
      event('x', 'c', '{"a":1,"b":1,"c":1}'),
  ],
  [
    'the events of a host are not in order',
    event('checkpoint', 'a', '{"a":2}') + event('x', 'a', '{"a":1}'),
  ],
  [
    'one checkpoint, with blanks around its text',
    event('  checkpoint  ', 'a', '{"a":1}') + event('x', 'a', '{"a":2}'),
  ],
  [
    'two checkpoints that send first',
    event('checkpoint 1', 'a', '{"a":1}') +
      event('checkpoint 2', 'a', '{"a":2}') +
      event('x', 'b', '{"b":1,"a":1}') +
      event('x', 'b', '{"b":2,"a":2}'),
    { isSendFirst: true },
  ],
  [
    'crashes may occur, and none has',
    event('x', 'a', '{"a":1}') + event('y', 'a', '{"a":2}'),
    { crash: /crash/ },
  ],
  [
    'a line that belongs to no event, of one character',
    `${event('x', 'a', '{"a":1}')}\n?\n${event('y', 'a', '{"a":2}')}`,
  ],
  [
    'an expression is given',
    'a {"a":1} x\na {"a":2}\na {"a":3} checkpoint\n',
    { parser: ONE_LINE, checkpoint: /^$/ },
  ],
  [
    'a complete log that need not be complete',
    event('x', 'a', '{"a":1}') +
      event('x', 'b', '{"a":1,"b":1}') +
      event('y', 'b', '{"a":1,"b":2}'),
    { isIncomplete: true },
  ],
  [
    'a missing event still knows what the one before it knew, and is no checkpoint',
    event('x', 'b', '{"b":1}') +
      event('x', 'a', '{"a":1,"b":1}') +
      event('x', 'a', '{"a":3,"b":1}') +
      event('x', 'a', '{"a":5,"b":1}') +
      event('x', 'c', '{"a":2,"b":1,"c":1}'),
    { isIncomplete: true, checkpoint: /./ },
  ],
  [
    'one message from outside, and a host that is called so',
    event('x', 'outside', '{"outside":1,"c":1}'),
    { isIncomplete: true },
  ],
  [
    'two hosts are outside, and one event learns of both',
    event('x', 'a', '{"a":1,"c":1,"d":1}'),
    { isIncomplete: true },
  ],
  [
    'clocks without names: who counts is found by elimination',
    event('x', 'a', '[1, 1]') + event('x', 'b', '[0, 1]'),
  ],
  [
    'clocks without names: the numbers of another host have gaps',
    event('x', 'a', '[1, 1]') +
      event('x', 'a', '[2, 3]') +
      event('x', 'b', '[0, 1]') +
      event('x', 'b', '[0, 2]') +
      event('x', 'b', '[0, 3]'),
  ],
  ['clocks in JSON, with escapes', event('x', 'a', '{\\"a\\":1}')],
  ['clocks without names, as in TLA+', event('x', 'a', '<<1>>')],
  ['clocks without names, and a text that ends in brackets', 'a [1] did it (twice)\n'],
  [
    'texts of blanks, and a blank line at the end',
    `${event(' ', 'a', '{"a":1}')}${event(' ', 'a', '{"a":2}')} \n`,
  ],
  ['states of TLC, two of which lack a variable', STATES],
  ['later states of TLC', LATER_STATES],
  [
    'two traces of TLC, of which the first is read',
    `${LATER_STATES}---\n${LATER_STATES}`,
    { separator: /^---$/, execution: '1' },
  ],
  [
    'two executions, each in a layout of its own',
    `${event('x', 'a', '{"a":1}')}---\na {"a":1} x\na {"a":2} x\na {"a":3} x\n`,
    { separator: /^---$/, execution: '1' },
  ],
  [
    'a JSON object per line, some of which are no events',
    [
      '{"Host":"10.0.0.1","node":"a","clock":"10:00:01","V_Clock":{"a":1},"msg":"checkpoint 1"}',
      '{"host":"a","clock":',
      '{"host":"b","clock":{"a":2},"msg":"x"}',
      '{"pid":7,"clock":"a:1, 7:1","name":"checkpoint 2"}',
    ].join('\n'),
    { checkpoint: /checkpoint/ },
  ],
  [
    'a JSON object per line, with clocks without names',
    '{"id":"a","time":[1,0]}\n{"id":"b","time":[1,1]}',
  ],
  [
    'an upload with a blank second line, and blank lines between events',
    `${UPLOADED}\n  \na {"a":1} x\n\na {"a":2} y\n`,
  ],
  ['an upload whose second line is an event', `${UPLOADED}\na {"a":1} x\na {"a":2} y\n`],
  [
    'an upload with two executions, of which the second is read',
    `${UPLOADED}\n ---\n---\na {"a":1} x\n---\na {"a":1} x\na {"a":2} y\n`,
    { execution: '2' },
  ],
  ['a checkpoint that sends comes before its message', 'checkpoint\na {"a":1}\nx\nb {"b":1,"a":1}'],
  ['a crash comes after its message', 'crash\na {"a":1}\nx\nb {"b":1,"a":1}', { crash: /crash/ }],
  [
    'a crash that mentions a checkpoint saves nothing, and a note says so',
    'x\na {"a":1}\ncrash during checkpoint\na {"a":2}',
    { checkpoint: /checkpoint/, crash: /crash/ },
  ],
  [
    'several crashes that mention a checkpoint share one note',
    [...'abcde'].map((host) => event('crash during checkpoint', host, `{"${host}":1}`)).join(''),
    { checkpoint: /checkpoint/, crash: /crash/ },
  ],
  [
    'a crash that events follow is over',
    'crash\na {"a":1}\nup\na {"a":2}\ncrash\nb {"b":1}',
    { crash: /crash/ },
  ],
  [
    'a missing event that has sent keeps its place',
    'x\na {"a":1}\ncheckpoint\na {"a":3}\nx\nb {"b":1,"a":2}',
    { isIncomplete: true },
  ],
  ['an outsider sends twice', 'x\na {"a":1,"c":7}\nx\na {"a":2,"c":8}', { isIncomplete: true }],
];

testMessages(
  'readings',
  LOGS.map(([what, log, options = {}]) => [what, () => wordsOn(log, options)]),
);
