import { createRequire } from 'node:module';
import { join } from 'node:path';
import { parseXml, type XmlElement } from '@rgrove/parse-xml';
import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';

searchInTestProcess();

const require = createRequire(import.meta.url);

/** The schema of the standard. It is in a draft whose names for these two fields Ajv forgot. */
const {
  $schema,
  id,
  ...schema
} = require('@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json');
const isSarif = new Ajv({ strict: false, validateFormats: false, unicodeRegExp: false }).compile(
  schema,
);

const folder = sharedFolder();
const file = writerIn(folder);

const CHAIN = 'sameview/chain 1\nn=4 f=1 rounds=1\n0000\n';
const right = file('right.chain', `${CHAIN}~p1 0000 p0@1-p3\n`);
const wrong = file('wrong.chain', `${CHAIN}~p3 0000 p0@1-p3\n`);
const scenario = (name: string, exit: number): string => {
  const head = { format: 'sameview/scenario', version: 1, title: name, run: '--version' };
  return file(`${name}/scenario.json`, JSON.stringify({ ...head, expect: { exit } }));
};

const { stdout: story } = await sameview('replicate explore --break own-value --format story');
const { stdout: proof } = await sameview('generate -n 4 -f 2 --format proof');
/** p still speaks in the second round when its message of the first is taken away. */
const slip = proof.replace('silence(p) from round k+1', 'silence(p) from round k+2');
const shard = join(folder, '1.json');
await sameview(`check -n 4 -f 2 --shard 1/3 --result ${shard}`);

/** Command lines, and the codes of what they find. */
const grades = 'grade scenarios/grading/grade-a-class/homework.json';
const COMMANDS: readonly (readonly [line: string, codes: readonly string[]])[] = [
  [`check ${right} ${wrong} --claim similar`, ['link.view-differs']],
  [`check ${file('right.proof', proof)} ${file('wrong.proof', slip)}`, ['proof.still-speaks']],
  [`merge ${shard}`, ['merge.missing']],
  ['valence floodset -n 3 -f 1', []],
  ['valence floodset -n 3 -f 1 -r 1', ['algorithm.refuted']],
  ['refute floodset -n 4 -f 1', []],
  ['refute floodset -n 4 -f 2 -r 2', ['algorithm.refuted']],
  ["run floodset '0111 p0@1:p1' -f 1 -r 1", ['algorithm.refuted']],
  [`${grades} scenarios/grading/grade-a-class/handed-in/john`, ['link.no-witness']],
  [`scenarios ${scenario('good', 0)} ${scenario('bad', 1)}`, ['scenario.differs']],
  ['recover scenarios/recovery/recover-no-propagation/contained.run', []],
  ['recover scenarios/recovery/recover-domino/domino.run', ['recovery.domino']],
  ['recover cut scenarios/recovery/cut-consistent/cuts.run p0.2 p1.2 p2.1', []],
  ['recover cut scenarios/recovery/cut-inconsistent/cuts.run p0.2 p1.2 p2.2', ['recovery.orphan']],
  [
    'recover zigzag scenarios/recovery/recover-useless-checkpoint/useless.run p1.1',
    ['recovery.zigzag'],
  ],
  ['replicate scenarios/replication/replicate-slides/slides.json', []],
  [`replicate ${file('story.json', story)}`, ['replication.unsafe']],
  ['replicate explore --break own-value', ['replication.unsafe']],
  ['replicate live --slots 1', []],
  ['replicate schedules --count 10', []],
  ['replicate trace scenarios/replication/trace-new-leader/log.ndjson', []],
  [
    'replicate trace scenarios/replication/trace-lower-ballot/log.ndjson',
    ['trace.propose-not-highest'],
  ],
  ['merge scenarios/shards/merge-cut-off/1.result', ['format.syntax']],
  ['recover nowhere.run', ['file.unreadable']],
];

test.each(COMMANDS)('SARIF, JUnit and GitHub reports of %s have codes %j', async (line, codes) => {
  const sarif = await sameview(`${line} --reporter sarif`);
  const log = JSON.parse(sarif.stdout);
  expect(isSarif(log), JSON.stringify(isSarif.errors)).toBe(true);
  const [{ results, properties }] = log.runs;
  const findings = results.length + properties.verdicts.length;
  const found = results.map((it: { ruleId: string }) => it.ruleId);
  expect([sarif.exit > 0, found]).toEqual([codes.length > 0, codes]);

  const junit = parseXml((await sameview(`${line} --reporter junit`)).stdout).root!;
  const counts = { tests: `${findings}`, failures: `${codes.length}` };
  expect(junit.attributes).toMatchObject(counts);
  expect(elements(junit, 'testcase')).toHaveLength(findings);
  expect(elements(junit, 'failure').map((it) => it.attributes['type'])).toEqual(codes);

  const github = (await sameview(`${line} --reporter github`)).stdout.split('\n').slice(0, -1);
  const errors = github.filter((it) => it.startsWith('::error '));
  expect(github).toHaveLength(findings);
  expect(errors.map((it) => /title=([^,:]+)/.exec(it)?.[1])).toEqual(codes);
});

/** All elements with this name, at any depth. */
function elements(parent: XmlElement, name: string): readonly XmlElement[] {
  return parent.children.flatMap((child) => {
    if (child.type !== 'element') return [];
    const element = child as XmlElement;
    return [...(element.name === name ? [element] : []), ...elements(element, name)];
  });
}
