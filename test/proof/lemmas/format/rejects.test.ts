import { readProof } from '../../../../src/proof/lemmas/format/kernel-proof.js';
import { byCode, found, type RejectionCase, testRejections } from '../../../refusals.js';

/** A theorem with these lines. */
const theorem = (...lines: readonly string[]): string =>
  ['sameview/proof 1', 'theorem:', ...lines.map((line) => `  ${line}`)].join('\n');

/** A lemma whose first line begins like this, and which comes from and leads to these failures. */
const lemma = (
  { head = 'lemma a(p) from round k:', from = 'from: nobody fails', to = 'to: nobody fails' },
  ...more: readonly string[]
): string => ['sameview/proof 1', head, `  ${from}`, `  ${to}`, ...more].join('\n');

const AS_TEXT = byCode({
  'format.syntax': [
    ['nothing follows the first line', 'sameview/proof 1\n', '1:17'],
    ['the theorem is missing', lemma({}), '4:19'],
    ['the theorem is indented', lemma({}, ' theorem:'), '5:2'],
    ['the first lemma is indented', lemma({ head: '  lemma a()' }, 'theorem:'), '2:3'],
    ['the theorem has no colon', 'sameview/proof 1\ntheorem', '2:8'],
    ['the theorem is empty', 'sameview/proof 1\ntheorem:', '2:9'],
    ['a lemma has no name', lemma({ head: 'lemma (p)' }), '2:7'],
    ['a lemma has no parentheses', lemma({ head: 'lemma a from' }), '2:9'],
    ['a parameter is missing', lemma({ head: 'lemma a(p, ) from' }), '2:12'],
    ['a number is missing', lemma({ head: 'lemma a(p;) from' }), '2:11'],
    ['a round has no name', lemma({ head: 'lemma a() from round 1:' }), '2:22'],
    ['a lemma says where it leads first', lemma({ from: 'to: nobody fails' }), '3:3'],
    ['a lemma does not say where it leads', lemma({ to: 'a(p)' }), '4:3'],
    [
      'a lemma ends before it says so',
      'sameview/proof 1\nlemma a() from round k:\n  from: nobody fails',
      '3:21',
    ],
    ['"from" has no colon', lemma({ from: 'from nobody' }), '3:8'],
    ['"nobody" lacks its "fails"', lemma({ from: 'from: nobody is' }), '3:16'],
    ['"and" follows "nobody fails"', lemma({ from: 'from: nobody fails and' }), '3:22'],
    ['a process does something else', lemma({ to: 'to: p crashes' }), '4:9'],
    ['all are reached', lemma({ to: 'to: p reaches all in' }), '4:21'],
    ['no process follows "reaches"', lemma({ to: 'to: p reaches in' }), '4:17'],
    ['a failure has no round', lemma({ to: 'to: p reaches s' }), '4:18'],
    ['a second failure is missing', lemma({ to: 'to: p reaches s in round 1 and' }), '4:33'],
    ['"to" and the body are not indented alike', lemma({}, '   a(p) from round 1'), '5:4'],
    ['a line is indented by a tab behind blanks', theorem(' \ta(p)'), '3:4'],
    ['a character of two units has no meaning', theorem('a(p)  😀 from'), '3:9'],
    ['a statement is a word of the language', theorem('witness p'), '3:3'],
    ['a statement begins with a number', theorem('1 proposes 1'), '3:3'],
    ['a number is used as a lemma', theorem('1(p) from round 1'), '3:3'],
    ['a process does nothing known', theorem('p decides 1'), '3:3'],
    ['something is done', theorem('do something'), '3:6'],
    ['nothing is done twice', theorem('do nothing nothing'), '3:14'],
    ['the sender is missing', theorem('remove →q in round 1'), '3:10'],
    ['the receivers are missing', theorem('restore p→'), '3:13'],
    ['the receivers are not closed', theorem('remove p→{q, s in round 1'), '3:18'],
    ['some others lack their end', theorem('remove p→others but 1'), '3:23'],
    ['others are neither lowest nor highest', theorem('remove p→the first'), '3:16'],
    ['it is not said that they are others', theorem('remove p→the lowest 2 in'), '3:25'],
    ['a choice of receivers ends early', theorem('remove p→the lowest'), '3:22'],
    ['the witness has no name', theorem('p proposes 1, witness'), '3:24'],
    ['something else follows than a witness', theorem('p proposes 1, q'), '3:17'],
    ['a lemma to undo is missing', theorem('undo'), '3:7'],
    ['a lemma to undo has no processes', theorem('undo a from'), '3:10'],
    ['a lemma gets two lists of numbers', theorem('a(p; 1; 2)'), '3:9'],
    ['a lemma gets no number behind ";"', theorem('a(p;) from round 1'), '3:7'],
    ['a loop does not say "each"', theorem('for other p'), '3:7'],
    ['a loop gives no name', theorem('for each other, lowest'), '3:17'],
    ['a loop has no "of"', theorem('for each p {q}:'), '3:14'],
    ['a loop has no process behind "of"', theorem('for each p of :'), '3:17'],
    ['a loop has an order that there is not', theorem('for each other p, any first:'), '3:21'],
    ['a loop does not say "first"', theorem('for each other p, lowest:'), '3:27'],
    ['"let" gives no name', theorem('let be'), '3:7'],
    ['"let" does not say which process it is', theorem('let p be q'), '3:12'],
    ['"let" names one that has a name', theorem('let p be the lowest'), '3:22'],
    ['a condition has no relation', theorem('if k:'), '3:7'],
    ['a condition has no second number', theorem('if k ='), '3:9'],
    ['a condition has a sum that does not end', theorem('if k + = 1'), '3:10'],
    ['"else" has no condition', theorem('else:', '  do nothing'), '3:3'],
    ['"else" has no colon', theorem('if 1 = 1:', '  do nothing', 'else'), '5:7'],
    ['"else" is indented like no "if"', theorem('if 1 = 1:', '  do nothing', ' else:'), '5:4'],
    ['a number has ten digits', theorem('if 1234567890 = 1:'), '3:6'],
  ],
  'format.too-deep': [
    [
      'there are 21 blocks inside each other',
      theorem(...Array.from({ length: 21 }, (_, i) => `${' '.repeat(i)}undo:`)),
      '23:23',
    ],
    [
      'there are 21 blocks inside each other, and the last one is empty',
      theorem(...Array.from({ length: 20 }, (_, i) => `let p${i} be the lowest other`)),
      '22:30',
    ],
  ],
  'proof.unknown-name': [
    ['the sender has no name', theorem('remove p→others in round 1'), '3:10'],
    [
      'the witness has not been named',
      theorem('let p be the lowest other', 'p proposes 1, witness q'),
      '4:25',
    ],
  ],
  'proof.name-twice': [
    ['"let" gives the name of a number', theorem('let n be the lowest other'), '3:7'],
  ],
});

const json = (statement: string, lemma = ''): string =>
  `{"format":"sameview/proof","version":1,"lemmas":[${lemma}],\n"theorem":[${statement}]}`;
const lemmaInJson = (round: string, numbers: string, body = ''): string =>
  json(
    '',
    `{"name":"a","processes":[],"round":"${round}","numbers":["${numbers}"],"from":[],` +
      `"to":[],\n"body":[${body}]}`,
  );
const use = (round: string, number: string): string =>
  `{"kind":"use","lemma":"a","processes":[],"round":"${round}","numbers":["${number}"]}`;

const AS_JSON: readonly RejectionCase<string>[] = [
  ['a statement has no kind', json('{}'), 'format.schema', '2:12 #/theorem/0'],
  ['a round is no sum', json(use('1 2', '1')), 'format.syntax', '2:61 #/theorem/0/round'],
  ['a round is nothing', json(use('', '1')), 'format.syntax', '2:61 #/theorem/0/round'],
  ['a sign of a sum is none', json(use('1*2', '1')), 'format.syntax', '2:61 #/theorem/0/round'],
  ['a number is no sum', json(use('1', 'k=1')), 'format.syntax', '2:76 #/theorem/0/numbers/0'],
  [
    'a number in a lemma is no sum',
    lemmaInJson('k', 'm', use('1', 'all')),
    'format.syntax',
    '2:73 #/lemmas/0/body/0/numbers/0',
  ],
  [
    'the round of a lemma is called as a word',
    lemmaInJson('other', 'm'),
    'format.schema',
    '1:85 #/lemmas/0/round',
  ],
  [
    'a number of a lemma is called as a word',
    lemmaInJson('k', 'all'),
    'format.schema',
    '1:100 #/lemmas/0/numbers/0',
  ],
  [
    'two names are words of the language',
    json('{"kind":"propose","process":"the","value":1,"witness":"of"}'),
    'format.schema',
    '2:40 #/theorem/0/process',
  ],
  [
    'more fail than there are',
    '{"format":"sameview/proof","version":1,"model":{"n":1,"f":2,"rounds":1},"theorem":[]}',
    'model.faulty',
    '1:59 #/model/f',
  ],
];

testRejections('as text', AS_TEXT, reading);
testRejections('as JSON', AS_JSON, reading);

async function reading(text: string) {
  const read = await readProof([Buffer.from(text)]);
  return read.kind === 'proof' ? undefined : found(read.diagnostic);
}
