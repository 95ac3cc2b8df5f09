import { expect, test } from 'vitest';
import type { Code } from '../../../src/support/input/codes.js';
import { sameview } from '../../app/cli/sameview.js';
import { codesWithoutRow } from '../../refusals.js';
import { judged } from '../../rejects/judged.js';
import { type Slips, slips } from '../slips.js';

/**
 * Simplices in whose lines the cases below make one slip: with k = 1 they are the links of a chain.
 */
const PAGE = `sameview/simplices 1
n=3 f=1 rounds=1 agreement=1

p0,p2 100 p1@1-p2 # p1 may crash
p0,p1 100
p1,p2 100 p0@1-p2
p0,p2 110 p1@1-p2
p0,p1 110 p2@1-p1
`;

const INVALID: Slips = {
  'format.syntax': [
    ['the version is left out', '1:1', { 1: 'sameview/simplices' }],
    ['the format is misspelled', '1:1', { 1: 'sameview/simplex 1' }],
    ['the format has a word too many', '1:3', { 1: '  sameview/simplices 1 n=3' }],
    ['the model is forgotten', '4:1', { 2: '' }],
    ['k is no number', '2:18', { 2: 'n=3 f=1 rounds=1 agreement=one' }],
    ['the processes are left out', '5:1', { 5: '100' }],
    ['the execution is left out', '5:1', { 5: 'p0,p1' }],
    ['a process is left out before a comma', '5:3', { 5: '  ,p1 100' }],
    ['there is a blank between the processes', '5:4', { 5: 'p0 p1 100' }],
    ['there is a blank behind the comma', '5:1', { 5: 'p0, p1 100' }],
    ['a process is written as a number', '5:1', { 5: '0,1 100' }],
    ['the inputs have a letter', '5:9', { 5: 'p0,p1 10x' }],
    ['there is something after the inputs', '5:11', { 5: 'p0,p1 100 crash' }],
    ['a line goes on after the crash', '6:19', { 6: 'p1,p2 100 p0@1-p2 as before' }],
    ['there is a line of text after the last', '10:1', { 10: 'and so on' }],
  ],
  'format.version': [['the file is of a later version', '1:1', { 1: 'sameview/simplices 2' }]],
  'format.schema': [
    ['k is left out', '2:1', { 2: 'n=3 f=1 rounds=1' }],
    ['a key is not known', '2:30', { 2: 'n=3 f=1 rounds=1 agreement=1 k=1' }],
    ['values are counted, too', '2:30', { 2: 'n=3 f=1 rounds=1 agreement=1 values=2' }],
  ],
  'simplices.agreement': [
    ['k is 0', '2:18', { 2: 'n=3 f=1 rounds=1 agreement=0' }],
    ['k is 10', '2:1', { 2: 'agreement=10 n=3 f=1 rounds=1' }],
  ],
  'format.duplicate-key': [
    ['k is given twice', '2:30', { 2: 'n=3 f=1 rounds=1 agreement=1 agreement=2' }],
  ],
  'model.failures': [
    [
      'the failures are not known',
      '2:30',
      { 2: 'n=3 f=1 rounds=1 agreement=1 failures=byzantine' },
    ],
  ],
  'model.processes': [['there is no process', '2:1', { 2: 'n=0 f=0 rounds=1 agreement=1' }]],
  'model.faulty': [['more fail than there are', '2:5', { 2: 'n=3 f=4 rounds=1 agreement=1' }]],
  'model.rounds': [['there are too many rounds', '2:9', { 2: 'n=3 f=1 rounds=1001 agreement=1' }]],
  'simplices.model-size': [
    ['an execution is too large to write out', '2:1', { 2: 'n=1000 f=1 rounds=2 agreement=1' }],
  ],
  'format.encoding': [['there is a NUL', '5:8', { 5: 'p0,p1 1\x000' }]],
};

const REJECTED: Slips = {
  'simplices.process-count': [
    ['a simplex has three processes', '5:1', { 5: 'p0,p1,p2 100' }],
    ['a simplex has one process', '5:3', { 5: '  p0 100' }],
  ],
  'simplices.process-range': [
    ['there is no such process', '5:4', { 5: 'p0,p7 100' }],
    ['a process has a number beyond all', '5:1', { 5: `p${'9'.repeat(400)},p7 100` }],
  ],
  'simplices.process-twice': [['a process is there twice', '5:4', { 5: 'p0,p0 100' }]],
  'simplices.process-faulty': [
    ['the first process is faulty', '6:1', { 6: 'p0,p2 100 p0@1-p2' }],
    ['the last process is faulty', '6:5', { 6: ' p1,p0 100 p0@1-p2' }],
    [
      'a process omits',
      '5:4',
      { 2: 'n=3 f=1 rounds=1 agreement=1 failures=send-omission', 5: 'p0,p1 100 p1!1-p2' },
    ],
  ],
  'execution.input-value': [['an input is above k', '5:8', { 5: 'p0,p1 120' }]],
  'execution.inputs-length': [['an input is left out', '5:7', { 5: 'p0,p1 10' }]],
  'execution.process-range': [
    ['there is no process that crashes so', '5:11', { 5: 'p0,p1 100 p9@1' }],
    ['there is no process that misses a message so', '5:16', { 5: 'p0,p1 100 p2@1-p9' }],
  ],
  'execution.round-range': [['a crash is in no round', '5:14', { 5: 'p0,p1 100 p2@2' }]],
  'execution.crashed-twice': [['a process crashes twice', '5:16', { 5: 'p0,p1 100 p2@1 p2@1-' }]],
  'execution.reaches-itself': [
    ['a process does not reach itself', '5:16', { 5: 'p0,p1 100 p2@1-p2' }],
  ],
  'execution.too-many-crashes': [
    ['one more crashes than may', '5:16', { 5: 'p0,p2 100 p0@1 p1@1' }],
  ],
  'execution.omission-kind': [
    ['messages are omitted where all crash', '5:13', { 5: 'p0,p1 100 p2!1-p0' }],
  ],
  'simplices.open-face': [
    ['a simplex is left out', '4:1', { 5: '' }],
    ['a simplex is there twice', '6:1', { 5: 'p0,p1 100\np0,p1 100' }],
  ],
  'simplices.empty': [
    ['there are only the first two lines', '2:29', { 4: '', 5: '', 6: '', 7: '', 8: '' }],
  ],
  'simplices.even': [
    ['everything is there twice', '13:1', { 3: PAGE.split('\n').slice(3).join('\n') }],
    ['no process ever proposes 0', '9:1', { 4: '', 5: '', 6: '', 7: '', 8: '', 9: 'p0,p1 111' }],
  ],
};

test('the unmodified example file of simplices is accepted', async () => {
  expect(await judged('-', [], PAGE)).toMatchObject({ kind: 'accepted', exit: 0 });
  expect(await judged('-', [], `# by hand\n\n${PAGE.replaceAll('\n', ' \r\n')}`)).toMatchObject({
    kind: 'accepted',
    exit: 0,
  });
  expect(
    await judged('-', [], PAGE.replace('agreement=1', 'agreement=1 failures=general-omission')),
  ).toMatchObject({ kind: 'accepted' });
});

slips('not simplices', PAGE, 'invalid', INVALID);
slips('rejected', PAGE, 'rejected', REJECTED);

test('every simplices.* error code has a test case', () => {
  const codes = Object.keys({ ...INVALID, ...REJECTED });
  expect(codesWithoutRow(/^simplices\./, codes)).toEqual(['simplices.too-large']);
});

test.each<[what: string, code: Code, stdin: string]>([
  ['nothing at all', 'format.syntax', ''],
  ['a NUL', 'format.encoding', '\0'],
  ['a NUL behind the first word', 'format.encoding', 'sameview/simplices\0 1\n'],
  ['JSON', 'format.schema', '{ "format": "sameview/simplices", "version": 1, "simplices": [] }'],
  ['JSON with a mark before it', 'format.schema', '\ufeff{"format":"sameview/simplices"}'],
])('a file that holds %s is invalid', async (_, code, stdin) => {
  expect(await judged('-', [], stdin)).toMatchObject({
    kind: 'invalid',
    exit: 2,
    code,
    at: expect.stringMatching(/^1:\d+$/),
  });
});

test('simplices in JSON are rejected with a hint to use the text format', async () => {
  const { exit, stdout } = await sameview('check -', { stdin: '{"format":"sameview/simplices"}' });
  expect({ exit, stdout }).toEqual({
    exit: 2,
    stdout: expect.stringMatching(
      /as text, not JSON\n\n.*\n.*\^\n\n {2}hint: .*"sameview\/simplices 1"/,
    ),
  });
});

test.each<[options: string, told: string]>([
  ['--claim bound', '--claim'],
  ['--claim similar', '--claim'],
  ['--shard 1/2', '--shard'],
  ['-n 3', '-n'],
  ['-f 1', '-f'],
  ['--failures crash', '--failures'],
  ['--strategy short', '--strategy'],
  ['--resume', '--resume'],
])('check with %s is a usage error for a file of simplices', async (options, told) => {
  const { exit, stdout, stderr } = await sameview(`check - ${options}`, { stdin: PAGE });
  expect({ exit, stdout }).toEqual({ exit: 2, stdout: '' });
  expect(stderr).toMatch(/^sameview: usage: /);
  expect(stderr).toContain(told);
});

test.each<[options: string, exit: number, told: string]>([
  ['-n 5 -f 2 --agreement 0', 2, 'simplices.agreement: agreement must be between 1 and 9, found 0'],
  [
    '-n 5 -f 2 --agreement 10',
    2,
    'simplices.agreement: agreement must be between 1 and 9, found 10',
  ],
  ['-n 5 -f 2 --agreement two', 2, "usage: option '--agreement <k>'"],
  ['-n 5 -f 2 --agreement 2 --format json', 2, 'usage: --format applies to chains'],
  ['-n 5 -f 2 --agreement 2 --format chain', 2, 'usage: --format applies to chains'],
  ['-n 5 -f 2 --agreement 2 --values 3', 2, 'usage: --values applies to chains'],
  ['-n 5 -f 2 --agreement 2 --from 1', 2, 'usage: --from applies to chains'],
  ['-n 5 -f 2 --agreement 2 --count 1', 2, 'usage: --count applies to chains'],
  ['-n 5 -f 2 --agreement 2 --shard 1/2', 2, 'usage: --shard applies to chains'],
  ['-n 5 -f 2 --agreement 2 --strategy short', 2, 'usage: --strategy applies'],
  ['-n 0 -f 0 --agreement 2', 2, 'model.processes'],
  ['-n 5 -f 6 --agreement 2', 2, 'model.faulty'],
  ['-n 5 -f 2 -r 1001 --agreement 2', 2, 'model.rounds'],
  ['-n 1000 -f 2 -r 2 --agreement 2', 2, 'simplices.model-size'],
  ['-n 5 -f 2 -r 2 --agreement 2', 2, 'bound.not-provable'],
  ['-n 2 -f 0 --agreement 2', 2, 'bound.not-provable'],
  ['-n 40 -f 20 --agreement 2', 3, 'simplices.too-large'],
])('generate %s fails with an explanation', async (options, exit, told) => {
  const result = await sameview(`generate ${options}`);
  expect(result).toMatchObject({ exit, stdout: '' });
  expect(result.stderr).toContain(told);
});

test('generate --agreement 1 writes the ordinary consensus chain', async () => {
  expect(await sameview('generate -n 3 -f 1 --agreement 1')).toEqual(
    await sameview('generate -n 3 -f 1'),
  );
});
