import { expect, test } from 'vitest';
import { EXIT } from '../../src/commands/framework/host/host.js';
import { once } from '../../src/support/collections/lazy.js';
import { ALL_CODES, type KnownCode } from '../known-code.js';
import { testMessages } from '../refusals.js';
import { CASES } from './cases.js';
import { judged } from './judged.js';
import type { Case } from './table.js';

const judge = (it: Case) =>
  judged('-', it.kind === 'accepted' ? ['--claim', 'similar'] : it.options, it.bytes);

const EXITS = {
  accepted: EXIT.holds,
  unfinished: EXIT.fails,
  rejected: EXIT.fails,
  invalid: EXIT.invalid,
};

const refused = CASES.filter((it) => it.kind !== 'accepted').map((it) => ({
  ...it,
  result: once(() => judge(it)),
}));

test.each(refused.map((it) => [it.kind, it.code, it.at, it.title, it] as const))(
  'check gives the verdict %s with the code %s at position %s for: %s',
  async (kind, code, at, _, it) => {
    expect(await it.result()).toMatchObject({ kind, exit: EXITS[kind], code, at });
  },
);

const demanding = refused.filter((it) => it.options.length > 0);

test.each(demanding.map((it) => [it.options.join(' '), it.title, it.bytes] as const))(
  'a chain that fails with the option %s is valid without it: %s',
  async (_options, _title, bytes) => {
    expect(await judged('-', ['--claim', 'similar'], bytes)).toMatchObject({
      kind: 'accepted',
      exit: 0,
    });
  },
);

const accepted = CASES.filter((it) => it.kind === 'accepted');

test.each(accepted.map((it) => [it.title, it] as const))('check accepts: %s', async (_, it) => {
  const { kind, links } = it;
  expect(await judge(it)).toEqual({ kind, exit: EXITS[kind], links });
});

testMessages(
  'refused chains',
  refused.map((it) => [
    `${it.at} ${it.title}`,
    async () => {
      const verdict = await it.result();
      return 'words' in verdict ? verdict.words : undefined;
    },
  ]),
);

/**
 * Codes that `check` never gives for a file. `format.too-long` and `file.unreadable` need files
 * that are not in a table: see generated.e2e.test.ts. For `format.other` see
 * test/app/cli/formats.e2e.test.ts, and for gaps and equations test/commands/sketch.test.ts.
 */
const ELSEWHERE: readonly KnownCode[] = [
  'format.conflict',
  'claim.unproven',
  'claim.few-rounds',
  'claim.late-deadline',
  'claim.skipped',
  'chain.not-connected',
  'claim.gap',
  'execution.not-equal',
  'usage',
  'file.unreadable',
  'file.unwritable',
  'format.too-long',
  'format.other',
  'bound.not-provable',
  'execution.unclean-crash',
  'execution.message',
  'execution.signature',
  'chain.strategy',
  'chain.too-large',
  'picture.too-large',
  'claim.execution',
];

/** What codes begin with that are not about chains in files. They have tables of their own. */
const OTHER_FILES: readonly string[] = [
  'run',
  'log',
  'algorithm',
  'picture',
  'shard',
  'merge',
  'double',
  'window',
  'trace',
  'story',
  'graph',
  'proof',
  'simplices',
  'submission',
  'answer',
  'view',
  'recovery',
  'replication',
  'scenario',
  'spans',
];

const codes = (Object.keys(ALL_CODES) as KnownCode[]).filter(
  (code) => !ELSEWHERE.includes(code) && !OTHER_FILES.includes(code.split('.')[0]!),
);

/** JSON has the executions in a list, NDJSON has them in lines. */
function formatOf({ bytes }: Case): string {
  const text = bytes.toString();
  if (text.includes('"executions"')) return 'json';
  return /^\W*\{/.test(text) ? 'ndjson' : 'chain';
}

test.each(codes)('the error code %s is tested in every format that can produce it', (code) => {
  const formats = new Set(refused.filter((it) => it.code === code).map(formatOf));
  const possible = code === 'format.too-deep' ? ['json', 'ndjson'] : ['chain', 'json', 'ndjson'];
  expect([...formats].sort()).toEqual(possible);
});
