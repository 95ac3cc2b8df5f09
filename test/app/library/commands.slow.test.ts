import fc from 'fast-check';
import { expect } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';
import {
  type CommandError,
  check,
  type Diagnostic,
  draw,
  formatExecution,
  generate,
  similar,
  view,
} from '../../../src/index.js';
import { draws, law, premise } from '../../law.js';

const PROOFS = [
  'α^i = α_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}',
  'α^0 ~ α_1^0 ~ α_2^0',
  'α^0 ≈ α^1',
  'α^0 ~ α^1',
];
const names = fc.constantFrom('α^0', 'α_1^0', 'α_2^0', 'β_2^0', 'α^1');

const MODEL = {
  rounds: [1, 2],
  failures: ['crash', 'send-omission'],
  values: [2, 3],
  first: [0, 1],
};
const PROBLEM = {
  problem: ['consensus', 'commit', 'broadcast'],
  uniform: [true],
  deadline: [[1, 1]],
};

/** A size, and a few of these options. */
function optionsFrom(choices: Readonly<Record<string, readonly unknown[]>>) {
  const entries = Object.entries({ ...MODEL, ...choices }).flatMap(([key, values]) =>
    values.map((it) => [key, it] as const),
  );
  return fc
    .tuple(fc.constantFrom(3, 4), fc.shuffledSubarray(entries, { maxLength: 4 }))
    .map(([n, some]) => ({ n, f: 1, ...Object.fromEntries(some) }));
}

async function command(words: readonly string[], options: object, stdin = '') {
  const flags = Object.entries(options).map(([key, value]) => {
    const name = key.replace(/[A-Z]/g, (it) => `-${it.toLowerCase()}`);
    if (typeof value === 'boolean') return value ? `--${name}` : `--no-${name}`;
    return key.length === 1 ? `-${key}${value}` : `--${name}=${value}`;
  });
  const result = await sameview([...words, ...flags], { files: {}, stdin });
  const codes = ((result.data?.['diagnostics'] ?? []) as Diagnostic[]).map((it) => it.code);
  return { ...result, codes, isAnswer: premise(result.exit < 2) };
}

/** A function's result, or else the code of its error in a list. */
const outcome = (call: () => unknown) =>
  Promise.resolve()
    .then(call)
    .catch((it: CommandError) => [it.diagnostic.code]);

const RUNS = { numRuns: draws(1000) };

law([names, optionsFrom({})], RUNS)('view agrees with its command', async (name, options) => {
  const { data } = await command(['view', name, '--process=2', '--json'], options);
  const { process, input, rounds } = view(name, 'p2', options);
  expect(data!['processes']).toMatchObject([
    { process, proposes: input, rounds: rounds.map(({ inputs: _, ...round }) => round) },
  ]);
});

law([names, names, optionsFrom({ ...PROBLEM, process: [1, 'p2'] })], RUNS)(
  'similar agrees with its command',
  async (a, b, options) => {
    const { data, codes, isAnswer } = await command(['similar', a, b, '--json'], options);
    const result = JSON.stringify(await outcome(() => similar(a, b, options)));
    expect(isAnswer ? data : codes).toMatchObject(JSON.parse(result));
  },
);

law([optionsFrom({ ...PROBLEM, first: [], strategy: ['short', 'shortest'] })], RUNS)(
  'generate agrees with its command',
  async (options) => {
    const { stdout, codes, isAnswer } = await command(['generate'], options);
    const written = [...stdout.matchAll(/^(?:~\S* )?(\d[^#\n]*)/gm)].map((it) => it[1]!.trim());
    const result = await outcome(() =>
      [...generate(options)].map((it) => formatExecution(it.execution)),
    );
    expect(result).toEqual(isAnswer ? written : codes);
  },
);

const CHECK = {
  ...PROBLEM,
  claim: ['bound', 'similar'],
  from: ['α^0', 'α_1^0', '?'],
  to: ['α^1', 'α_2^0', 'α^n'],
  minLinks: [3, -1],
  hints: ['few'],
  ...Object.fromEntries(
    ['requireWitnesses', 'allowGaps', 'all', 'strict'].map((it) => [it, [true]]),
  ),
};

law([fc.constantFrom(...PROOFS), optionsFrom(CHECK)], RUNS)(
  'check agrees with its command',
  async (proof, options) => {
    // Without a header, the library would take the text for a fragment, and not for a file.
    const text = `sameview/chain 1\n${proof}`;
    const { data, codes, warnings = [], notes } = await command(['check', '-'], options, text);
    const { file: _file, source: _source, ...report } = data!;
    expect(await check(text, options)).toMatchObject({
      ...report,
      notes,
      diagnostics: codes.map((code) => ({ code })),
      warnings: warnings.map(({ code }) => ({ code })),
    });
  },
);

law([fc.constantFrom(...PROOFS), optionsFrom(CHECK)], RUNS)(
  'check of a fragment agrees with its command for a chain in quotes',
  async (proof, options) => {
    const { data, codes } = await command(['check', proof], options);
    const { file: _file, source: _source, ...report } = data!;
    expect(await check(proof, options)).toMatchObject({
      ...report,
      diagnostics: codes.map((code) => ({ code })),
    });
  },
);

const DRAW = {
  ...PROBLEM,
  format: ['ascii', 'svg', 'tikz', 'beamer', 'mermaid'],
  values: [3, false],
  at: [1, 'α^0'],
  link: [1, 0],
  strip: ['0..2'],
  highlight: [1, 'p2'],
  lost: ['hide'],
  title: ['A title', ''],
  caption: ['A caption', false],
  width: [60, '9cm'],
  processNames: [['a', 'b', 'c', 'd']],
  blankExecutions: [[1]],
  ...Object.fromEntries(
    ['levels', 'outline', 'ends', 'animate', 'blank', 'blankWitnesses', 'solution'].map((it) => [
      it,
      [true],
    ]),
  ),
  ...Object.fromEntries(['legend', 'labels', 'marks', 'decisions'].map((it) => [it, [false]])),
};

law([fc.constantFrom(...PROOFS), optionsFrom(DRAW)], RUNS)(
  'draw agrees with its command',
  async (proof, options) => {
    const { stdout, codes, isAnswer } = await command(['draw', '-'], options, proof);
    expect(await outcome(() => draw(proof, options))).toEqual(isAnswer ? stdout : codes);
  },
);
