import { expect, test } from 'vitest';
import { writeProofJson } from '../../../src/proof/lemmas/format/write.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';
import { proofOf } from '../../proof/lemmas/read.js';
import { type ByCode, codesWithoutRow, rowsOf } from '../../refusals.js';
import { judged } from '../../rejects/judged.js';
import { pageWith, type Slips, slips } from '../slips.js';
import { SILENCE } from './silence.js';

/** A proof in whose lines the cases below make one slip. */
const PAGE = `sameview/proof 1
n=4 f=2 rounds=2
${SILENCE}theorem:
  for each other p, lowest first:
    silence(p) from round 1
    p proposes 1
    undo silence(p) from round 1
`;

/** Files that a person could write by mistake. */
const INVALID: Slips = {
  'format.syntax': [
    ['the first line is forgotten', '1:1', { 1: 'lemma' }],
    ['the model has a blank', '2:1', { 2: 'n= 4 f=2 rounds=2' }],
    ['the parameters are not closed', '3:17', { 3: 'lemma silence(p from round k:' }],
    ['a lemma is called as a word of the language', '3:7', { 3: 'lemma silent(p) from round k:' }],
    ['a lemma does not say where it starts', '4:3', { 4: '  to: nobody fails' }],
    ['no failure follows "to"', '5:6', { 5: '  to: ' }],
    ['a clause stops half way', '5:19', { 5: '  to: p is silent ok' }],
    [
      'a block is not indented',
      '8:5',
      { 7: '    for each other s, highest first:', 8: '    silence(p) from round k+1' },
    ],
    ['a line is indented by a tab', '7:1', { 7: '\tsilence(p) from round k+1' }],
    ['a line is indented like none above it', '8:6', { 8: '     silence(p) from round k+1' }],
    ['a loop has no colon', '8:36', { 8: '    for each other q, highest first' }],
    ['the arrow is written otherwise', '10:15', { 10: '      remove p=>q in round k' }],
    ['a sign means nothing', '10:21', { 10: '      remove p→q in @round k' }],
    ['the round is left out', '10:17', { 10: '      remove p→q' }],
    [
      'two statements stand on a line',
      '10:29',
      { 10: '      remove p→q in round k remove p→q in round k' },
    ],
    ['an input is neither 0 nor 1', '15:16', { 15: '    p proposes 2' }],
    ['a number is far too long', '7:28', { 7: '    silence(p) from round  1234567890' }],
    ['the theorem is missing', '12:1', { 12: 'theorems:' }],
    ['something comes after the theorem', '17:1', { 17: 'lemma' }],
  ],
  'format.version': [['the file is of a later version', '1:1', { 1: 'sameview/proof 2' }]],
  'format.schema': [['the model lacks f', '2:1', { 2: 'n=4 rounds=2' }]],
  'format.duplicate-key': [['n is given twice', '2:5', { 2: 'n=4 n=5 f=2 rounds=2' }]],
  'model.processes': [['there is no process', '2:1', { 2: 'n=0 f=0 rounds=0' }]],
  'model.faulty': [['more fail than there are', '2:5', { 2: 'n=4 f=5 rounds=2' }]],
  'model.rounds': [['there are too many rounds', '2:9', { 2: 'n=4 f=2 rounds=1001' }]],
  'proof.unknown-name': [
    ['a lemma is called by another name', '14:5', { 14: '    silense(p) from round 1' }],
    ['the lemma lacks its round', '5:30', { 3: 'lemma silence(p):' }],
    ['a process has not been named', '9:15', { 9: '      silence(s) from round k+1' }],
    ['a number stands for a process', '9:15', { 9: '      silence(k) from round k+1' }],
    ['a process stands for a number', '9:29', { 9: '      silence(q) from round p+1' }],
    [
      'the round of a lemma is not known in the theorem',
      '14:27',
      { 14: '    silence(p) from round k' },
    ],
  ],
  'proof.name-twice': [
    ['a name is used once more', '8:20', { 8: '    for each other p, highest first:' }],
    ['the round is called n', '3:29', { 3: 'lemma silence(p) from round n:' }],
    ['a process is called as the round', '3:29', { 3: 'lemma silence(p) from round p:' }],
    [
      'a lemma is there twice',
      '12:7',
      { 12: 'lemma silence(p) from round k:\n  from: nobody fails\n  to: nobody fails\ntheorem:' },
    ],
    ['a loop goes through what has a name', '8:5', { 8: '    for each q of {p}, highest first:' }],
  ],
  'proof.arguments': [
    ['a lemma is used on two processes', '9:7', { 9: '      silence(p, q) from round k+1' }],
    [
      'a lemma is given a number that it does not want',
      '9:7',
      { 9: '      silence(q; 3) from round k+1' },
    ],
  ],
  'proof.same-process': [
    [
      'a lemma is used on the same process twice',
      '14:16',
      {
        3: 'lemma silence(p, s) from round k:',
        14: '    silence(p, p) from round 1',
        7: '    silence(p, s) from round k+1',
        9: '      silence(q, s) from round k+1',
        11: '      undo silence(q, s) from round k+1',
      },
    ],
  ],
  'proof.to-itself': [
    ['a process is to send to itself', '10:16', { 10: '      remove p→p in round k' }],
  ],
  'proof.failure': [
    [
      'it is said twice how one fails',
      '5:36',
      { 5: '  to: p is silent from round k and p is silent from round k+1' },
    ],
  ],
  'proof.input-in-lemma': [['a lemma flips an input', '10:7', { 10: '      p proposes 1' }]],
};

const REJECTED: Slips = {
  'link.no-witness': [
    [
      'a receiver has not been silenced',
      '9:7',
      { 9: '      remove p→q in round k', 10: '', 11: '' },
    ],
    [
      'the one that is silenced is not the one that misses a message',
      '10:7',
      { 9: '      silence(q) from round k+2', 11: '      undo silence(q) from round k+2' },
    ],
    ['an input is flipped while others hear', '14:5', { 14: '    p proposes 1', 15: '', 16: '' }],
    [
      'the lemma says that it ends a round later',
      '15:5',
      { 5: '  to: p is silent from round k+1' },
    ],
    ['the bound does not hold: n is f+1', '10:7', {}, ['-n', '3', '-f', '2', '-r', '2']],
  ],
  'link.witness-faulty': [
    [
      'the witness is the one that misses the message',
      '10:7',
      { 10: '      remove p→q in round k, witness q' },
    ],
    [
      'the witness is the one that falls silent',
      '10:7',
      { 10: '      remove p→q in round k, witness p' },
    ],
    ['the witness proposes otherwise', '15:5', { 15: '    p proposes 1, witness p' }],
  ],
  'link.view-differs': [
    [
      'the witness hears of it in a later round',
      '10:7',
      {
        9: '      let s be the lowest other\n      remove p→q in round k, witness s',
        10: '',
        11: '',
      },
    ],
  ],
  'execution.too-many-crashes': [
    ['the theorem never undoes the silence of p', '14:5', { 16: '' }],
    ['the silence of q is never undone', '9:7', { 11: '' }],
    ['one more fails than may', '10:7', {}, ['-n', '5', '-f', '2', '-r', '3']],
  ],
  'proof.end': [
    ['the lemma stops early', '3:1', { 8: '', 9: '', 10: '', 11: '' }],
    ['a lemma does nothing', '3:1', { 6: '  if k > rounds+5:' }],
  ],
  'proof.start': [
    [
      'a lemma that begins without failures is used after one',
      '15:5',
      { 13: '  for each other p, lowest first:\n    silence(p) from round 2' },
    ],
    [
      'the silence of a process that was not silent is undone',
      '11:12',
      { 11: '      undo silence(p) from round k' },
    ],
  ],
  'proof.still-speaks': [['p is not silenced in later rounds first', '10:7', { 7: '' }]],
  'proof.not-sent': [
    ['p is silenced in the same round again', '10:7', { 7: '    silence(p) from round k' }],
    [
      'a message is taken away twice',
      '11:7',
      { 10: '      remove p→q in round k\n      remove p→q in round k' },
    ],
  ],
  'proof.circular': [
    [
      'a lemma rests on itself alone',
      '7:5',
      { 7: '    silence(p) from round k', 8: '', 9: '', 10: '', 11: '' },
    ],
  ],
  'proof.round': [
    ['the message is of a round that is over', '10:7', { 10: '      remove p→q in round k-1' }],
    [
      'the message is of a round after the last',
      '10:7',
      { 10: '      remove p→q in round rounds+1' },
    ],
    ['a lemma is used in an earlier round', '9:7', { 9: '      silence(q) from round k-1' }],
    [
      'a lemma about the last round uses one about an earlier round',
      '15:3',
      {
        12:
          'lemma early(p) from round k:\n  from: nobody fails\n  to: nobody fails\n  ' +
          'silence(p) from round k-1\n  undo silence(p) from round k-1\ntheorem:',
        14: '    early(p) from round 2\n    silence(p) from round 1',
      },
    ],
    [
      'a lemma about the last round takes away a message of an earlier one',
      '18:3',
      {
        12:
          'lemma early(p) from round k:\n  from: nobody fails\n  to: nobody fails\n  let q ' +
          'be the lowest other\n  silence(p) from round k\n  silence(q) from round k\n  ' +
          'remove p→q in round k-1\n  restore p→q in round k-1\n  undo silence(q) from round ' +
          'k\n  undo silence(p) from round k\ntheorem:',
        14: '    early(p) from round 2\n    silence(p) from round 1',
      },
    ],
    ['a lemma is used long after the last round', '9:7', { 9: '      silence(q) from round k+3' }],
    ['a lemma ends before its own round', '3:1', { 5: '  to: p is silent from round k-1' }],
  ],
  'proof.not-missing': [
    ['a message is given back that is there', '10:7', { 10: '      restore p→q in round k' }],
  ],
  'proof.crashed': [
    [
      'a process is silenced that has crashed',
      '11:7',
      { 10: '      remove p→q in round k\n      silence(p) from round k+1' },
    ],
  ],
  'proof.no-change': [
    ['the receivers are none', '10:7', { 10: '      remove p→the lowest 0 others in round k' }],
  ],
  'proof.too-few': [
    [
      'more are to miss a message than there are',
      '10:7',
      { 10: '      remove p→the lowest 9 others in round k' },
    ],
  ],
  'proof.same-input': [['a process proposes what it proposes', '15:5', { 15: '    p proposes 0' }]],
  'proof.number': [
    [
      'a number is negative',
      '7:5',
      {
        3: 'lemma silence(p; m) from round k:',
        7: '    silence(p; m-1) from round k+1',
        9: '',
        10: '',
        11: '',
        8: '',
        14: '    silence(p; 0) from round 1',
        16: '    undo silence(p; 0) from round 1',
      },
    ],
    [
      'a number grows without end',
      '7:5',
      {
        3: 'lemma silence(p; m) from round k:',
        7: '    silence(p; m+1) from round k',
        9: '',
        10: '',
        11: '',
        8: '',
        14: '    silence(p; 0) from round 1',
        16: '    undo silence(p; 0) from round 1',
      },
    ],
  ],
};

const UNFINISHED: Slips = {
  'claim.end': [
    [
      'one input is left as it was',
      '12:1',
      { 13: '  for each p of others but the lowest, lowest first:' },
      ['--claim', 'bound'],
    ],
  ],
};

test('the unmodified example proof is accepted', async () => {
  expect(await judged('-', [], PAGE)).toMatchObject({ kind: 'accepted', links: 148 });
});

slips('no proof', PAGE, 'invalid', INVALID);
slips('rejected', PAGE, 'rejected', REJECTED);
slips('unfinished', PAGE, 'unfinished', UNFINISHED);

test('every proof.* error code has a test case', () => {
  const codes = Object.keys({ ...INVALID, ...REJECTED });
  const elsewhere = ['proof.after-let', 'proof.no-model', 'proof.too-large', 'proof.unused-lemma'];
  expect([...codesWithoutRow(/^proof\./, codes)].sort()).toEqual(elsewhere);
});

/** The same page as JSON, with one part replaced. */
const IN_JSON: ByCode<readonly [part: string, instead: string, pointer: string]> = {
  'format.schema': [
    ['"name":"p","of"', '"colour":1,"name":"p","of"', '/theorem/0/colour'],
    ['"kind":"use"', '"kind":"used"', '/lemmas/0/body/0/then/0/kind'],
    ['"left":"k",', '', '/lemmas/0/body/0'],
    ['"left":"k"', '"left":3', '/lemmas/0/body/0/left'],
    ['"name":"p","of"', '"name":"others","of"', '/theorem/0/name'],
    ['["q"]},"round"', '[]},"round"', '/lemmas/0/body/0/then/1/body/1/receivers/processes'],
  ],
  'format.syntax': [
    ['"left":"k"', '"left":"k times 2"', '/lemmas/0/body/0/left'],
    ['"left":"k"', '"left":""', '/lemmas/0/body/0/left'],
  ],
  'proof.unknown-name': [['"left":"k"', '"left":"m"', '/lemmas/0/body/0/left']],
  'format.version': [['"version":1', '"version":2', '/version']],
  'model.processes': [['"n":4', '"n":4000', '/model/n']],
  'proof.failure': [['"but":false', '"but":true', '/lemmas/0/to/0']],
  'proof.after-let': [
    ['"theorem":[', '"theorem":[{"kind":"let","name":"s","end":"lowest","body":[]},', '/theorem/1'],
  ],
  'proof.not-missing': [['"kind":"remove"', '"kind":"restore"', '/lemmas/0/body/0/then/1/body/1']],
};

test.each(rowsOf(IN_JSON))(
  'a JSON proof is rejected with the code %s after the edit %j',
  async (code, [part, instead, pointer]) => {
    const { written, model } = await proofOf(PAGE);
    const page = JSON.stringify(JSON.parse(writeProofJson(written, model)));
    expect(page).toContain(part);
    const verdict = await judged('-', [], page.replace(part, instead));
    expect(verdict).toMatchObject({ code, at: expect.stringMatching(new RegExp(`#${pointer}$`)) });
  },
);

test.each([
  ['-n 5 -f 3', 0, '1805 links'],
  ['-n 5 -f 3 -r 1', 0, ' 45 links'],
  ['-n 5', 2, 'proof.no-model'],
  ['-n 5 -f 9', 2, 'model.faulty'],
])('a proof without a model takes its model from the options: %s', async (options, exit, words) => {
  const said = await sameview(`check - ${options}`, { stdin: pageWith(PAGE, { 2: '' }) });
  expect([said.exit, exit === 0 ? said.stdout : said.stderr]).toEqual([
    exit,
    expect.stringContaining(words),
  ]);
});

slowTest('checking stops with proof.too-large at the limit of five million steps', async () => {
  const page =
    'sameview/proof 1\ntheorem:\n  for each other a, lowest first:\n    for each other ' +
    `b, lowest first:\n${'      if 1 = 1:\n        do nothing\n'.repeat(5)}`;
  expect((await sameview('check - -n 100 -f 98', { stdin: page })).stdout).toMatch(/^unfinished/);
  const { exit, stdout } = await sameview('check - -n 1000 -f 998', { stdin: page });
  expect({ exit, stdout }).toMatchObject({
    exit: 3,
    stdout: expect.stringContaining('proof.too-large'),
  });
});
