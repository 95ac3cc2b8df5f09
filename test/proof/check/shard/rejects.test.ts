import { expect, test } from 'vitest';
import { formatResult } from '../../../../src/proof/check/shard/format-result.js';
import { merge } from '../../../../src/proof/check/shard/merge.js';
import { readShardResult } from '../../../../src/proof/check/shard/read.js';
import type { ShardResult } from '../../../../src/proof/check/shard/shard.js';
import { slowTest } from '../../../law.js';
import {
  type ByCode,
  byCode,
  codesWithoutRow,
  found,
  placeOf,
  rowsOf,
  testRejections,
} from '../../../refusals.js';
import { type Fields, filed, forged, resultsOf, TOOL } from './results.js';

const MODEL = { n: 4, f: 2, rounds: 2 };
const RESULTS = resultsOf(MODEL, 3);
const [FIRST, SECOND, THIRD] = RESULTS as [ShardResult, ShardResult, ShardResult];
const TEXT = formatResult(SECOND);

/** A file that is refused by itself, and where: line:column #pointer. */
const ALONE = byCode({
  'format.syntax': [
    ['nothing of it was written', '', '1:1'],
    ['the disk was full in the middle of it', TEXT.slice(0, TEXT.indexOf('"links"') + 10), '17:13'],
    ['it is the chain, not the result', 'sameview/chain 1\nn=3 f=1 rounds=1\n', '1:1'],
    ['an execution is cut off', forged(SECOND, { start: '1000 p0@' }), '18:21 #/start'],
  ],
  'format.other': [
    [
      'it is a chain in JSON',
      '{"format":"sameview/chain","version":1,"model":{"n":3,"f":1,"rounds":1}}',
      '1:11 #/format',
    ],
  ],
  'format.encoding': [['the disk lost a block', TEXT.replace('textbook', 'text\0ook'), '12:22']],
  'format.version': [
    ['it is of a later format', TEXT.replace('"version": 1', '"version": 2'), '3:14 #/version'],
    [
      'it is written in a later version of the format',
      forged(SECOND, { version: 2 }),
      '3:14 #/version',
    ],
  ],
  'format.duplicate-key': [
    ['a field is named twice', TEXT.replace('"tool"', '"version": 1, "tool"'), '4:3'],
  ],
  'format.schema': [
    ['a field was added', TEXT.replace('"tool"', '"host": "n17", "tool"'), '4:11 #/host'],
    [
      'a number was written as one',
      TEXT.replace(/"links": "(\d+)"/, '"links": $1'),
      '17:12 #/links',
    ],
    ['it says complete, but not what', forged(SECOND, { start: undefined }), '1:1 #'],
    ['it says rejected, but not why', forged(SECOND, { state: 'rejected' }), '1:1 #'],
  ],
  'shard.digest': [
    [
      'the number of links was edited',
      TEXT.replace(/"links": "\d+"/, '"links": "50"'),
      '20:13 #/digest',
    ],
    ['the last execution was edited', TEXT.replace(/"end": "./, '"end": "0'), '20:13 #/digest'],
  ],
  'shard.index': [['there is no shard 4 of 3', forged(SECOND, { shard: '4/3' }), '10:12 #/shard']],
  'model.faulty': [
    ['its model is none', forged(SECOND, { model: { n: 4, f: 5, rounds: 2 } }), '7:10 #/model/f'],
  ],
  'execution.inputs-length': [
    ['an execution is of other processes', forged(SECOND, { start: '10000' }), '18:13 #/start'],
  ],
  'execution.too-many-crashes': [
    ['too many crash', forged(SECOND, { end: '1000 p0@1 p1@1 p2@1' }), '19:26 #/end'],
  ],
  'execution.reaches-itself': [
    ['a process reaches itself', forged(SECOND, { end: '1000 p0@1-p0' }), '19:21 #/end'],
  ],
  'shard.links': [
    ['its links are not those of its stretch', forged(SECOND, { links: '48' }), '17:12 #/links'],
    [
      'its stretch ends before it begins',
      forged(SECOND, { generated: { strategy: 'textbook', from: '98', to: '49' } }),
      '17:12 #/links',
    ],
    [
      'a part has more links than the whole',
      forged(SECOND, { state: 'partial', links: '50' }),
      '17:12 #/links',
    ],
  ],
});

testRejections('a result is rejected because', ALONE, async (text) => {
  const read = await readShardResult([Buffer.from(text)], TOOL);
  return read.kind === 'invalid' ? found(read.diagnostic) : undefined;
});

slowTest('an oversized shard result is rejected before it is parsed', async () => {
  const read = await readShardResult([Buffer.alloc(17 * 1024 * 1024, ' ')], TOOL);
  expect(read.kind === 'invalid' && read.diagnostic.code).toBe('format.too-long');
});

const fromFiles = (result: ShardResult, changes: Fields = {}): string =>
  forged(result, { generated: undefined, ...changes });
const [one, two, three] = RESULTS.map(formatResult) as [string, string, string];
const otherModel = resultsOf({ n: 5, f: 2, rounds: 2 }, 3).map(formatResult);
const otherCount = resultsOf(MODEL, 4).map(formatResult);

/** The three results, with other fields in the second one. */
const withSecond = (changes: Fields) => [one, forged(SECOND, changes), three];
const stretch = (strategy: string, from: number) => ({
  generated: { strategy, from: `${from}`, to: `${from + 49}` },
});
const KILLED = { state: 'partial', links: '7' };
const ELSEWHERE = { generated: undefined, start: '1111' };
const REJECTED = { generated: undefined, state: 'rejected', fault: { code: 'x.y', message: 'p1' } };
const tooManyRounds = resultsOf(MODEL, 2, false).map((it) =>
  forged(it, { model: { ...MODEL, rounds: 3 } }),
);

/** Results that are in order by themselves, but not together: the verdict, its place and words. */
const TOGETHER: ByCode<readonly [texts: readonly string[], said: RegExp]> = {
  'merge.empty': [[[], /^invalid nowhere/]],
  'merge.missing': [
    [[one, three], /^incomplete nowhere .*shard 2 of 3/],
    [[two], /^incomplete nowhere .*shard 1,3 of 3/],
    [[forged(FIRST, KILLED), three], /^incomplete nowhere .*1 more only partly checked/],
  ],
  'merge.partial': [[withSecond(KILLED), /^incomplete 2.json:16:12 #.state shard 2.3 .* partly/]],
  'merge.model': [[[one, otherModel[1]!, three], /^invalid 2.json:5:12 #.model .*n=5/]],
  'merge.count': [[[one, two, three, otherCount[3]!], /^invalid 4.json:10:12 #.shard /]],
  'merge.chain': [[withSecond(stretch('short', 49)), /^invalid 2.json:12:17 #.generated.strategy/]],
  'merge.duplicate': [[[one, two, three, two], /^invalid 4.json:10:12 #.shard .*2.json/]],
  'merge.range': [[withSecond(stretch('textbook', 50)), /^invalid 2.json:13:13 #.generated.from/]],
  'merge.ends': [
    [[one, two, forged(THIRD, { end: '0111' })], /^invalid 3.json:18:12 #.start .*to 0111, .* 98/],
  ],
  'bound.not-provable': [[tooManyRounds, /^invalid 2.json:14:10 #.end .*3 rounds are enough/]],
  'merge.gap': [
    [withSecond(ELSEWHERE), /^rejected 2.json:13:12 #.start .*1.json/],
    [withSecond({ ...ELSEWHERE, ...KILLED }), /^rejected 2.json:13:12 #.start /],
  ],
  'merge.rejected': [[withSecond(REJECTED), /^rejected 2.json:15:12 #.fault .*x.y: p1/]],
  'claim.start': [
    [[fromFiles(FIRST, { start: '0000 p0@2' }), two, three], /^rejected 1.json:13:12 #.start /],
  ],
  'claim.end': [[[one, two, fromFiles(THIRD, { end: '0111' })], /^rejected 3.json:14:10 #.end /]],
};

test.each(rowsOf(TOGETHER))('merging fails with %s (%#)', async (code, [texts, said]) => {
  const merged = merge(await filed(texts), code.startsWith('claim.') ? 'bound' : undefined);
  if (merged.kind === 'accepted') throw new Error('merged');
  const { at, message } = merged.diagnostic;
  expect(merged.diagnostic.code).toBe(code);
  expect(`${merged.kind} ${at ? `${merged.file}:` : ''}${placeOf(at)} ${message}`).toMatch(said);
});

test('every shard.* and merge.* error code has a test case here or in the CLI tests', () => {
  const codes = [...ALONE.map(([, , code]) => code), ...Object.keys(TOGETHER)];
  expect(codesWithoutRow(/^(shard|merge)\./, codes)).toEqual(['shard.other']);
});

test('by default, merged shards prove the bound only if they lead from 0…0 to 1…1', async () => {
  expect(merge(await filed([one, two, fromFiles(THIRD, { end: '0111' })]))).toMatchObject({
    kind: 'accepted',
    claim: 'similar',
  });
  expect(merge(await filed([one, two, three]))).toMatchObject({ kind: 'accepted', claim: 'bound' });
  expect(merge(await filed([one, two, three]), 'similar')).toMatchObject({
    kind: 'accepted',
    claim: 'similar',
  });
});

test('shards from files and generated shards can be merged if their ends match', async () => {
  expect(merge(await filed([one, fromFiles(SECOND), three]))).toMatchObject({
    kind: 'accepted',
    links: 148n,
  });
});

test('shard ends are compared as executions, regardless of how they are written', async () => {
  expect(three).toContain('"start": "1110 p2@1:p0"');
  expect(merge(await filed([one, two, forged(THIRD, { start: '1110 p2@1-p3,p1' })]))).toMatchObject(
    {
      kind: 'accepted',
    },
  );
});
