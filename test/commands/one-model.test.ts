import { describe, expect, test } from 'vitest';
import { MAX_PROCESSES, MAX_ROUNDS } from '../../src/kernel/model/model.js';
import { sameview } from '../app/cli/sameview.js';
import { IS_QUICK } from '../law.js';

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;

/*
 * The chains are short and stop early, so that the largest models are cheap too. Each has the model
 * n=4 f=2 rounds=1, as far as it states one.
 */
const MODEL = 'n=4 f=2 rounds=1';
const FORMS = {
  'a plain chain': `${MODEL}\n0000\n~p1 0000 p0@1-p3\n`,
  JSON: await generated('-n 4 -f 2 -r 1 --count 2 --format json'),
  NDJSON: await generated('-n 4 -f 2 -r 1 --count 2 --format ndjson'),
  'a sketch': `${MODEL}\nα^0 ≈ α_1^0\n`,
  statements: `${MODEL}\nX := α^0\nX ~ α_1^0\n`,
  'statements without n': 'f=2 rounds=1\nX := α^0\nX ~ α_1^0\n',
  'a proof with lemmas': await generated('-n 4 -f 2 -r 1 --format proof'),
  'a proof in JSON': await generated('-n 4 -f 2 -r 1 --format proof-json'),
};

const BOUNDARIES = [
  ...[0, 1, 2, MAX_PROCESSES, MAX_PROCESSES + 1].map((n) => `-n ${n}`),
  ...[0, 4, 5].map((f) => `-f ${f}`),
  ...[0, MAX_ROUNDS, MAX_ROUNDS + 1].map((rounds) => `-r ${rounds}`),
];
const OPTIONS = ['-n 4 -f 2 -r 1', ...(IS_QUICK ? [] : BOUNDARIES)];

describe.each(Object.entries(FORMS))('given %s', (_, stdin) => {
  test.each(OPTIONS)(
    'and %s, every command has the model or the error of check',
    async (options) => {
      const run = (line: string) => sameview(`${line} ${options}`, { stdin });
      // At this size, a hint on how to finish a proof takes seconds, and so does a figure.
      const isLargest = options === `-n ${MAX_PROCESSES}`;
      const checked = await run(`check - --json${isLargest ? ' --claim bound --hints few' : ''}`);
      expect(checked.exit).toBeLessThanOrEqual(2);
      const { model, diagnostics } = JSON.parse(checked.stdout || '{}');
      const error = diagnostics ? `${diagnostics[0]?.code}:` : checked.stderr;
      const { n, f, rounds } = model ?? {};
      const shownModels = {
        'expand - --count 1': `n=${n} f=${f} rounds=${rounds}\n`,
        'explore - -o -': `"model":${JSON.stringify(model)}`,
        // A figure does not show f.
        ...(!isLargest && {
          'draw - --at 0 --format svg': `${n} processes and ${rounds} round`,
        }),
      };
      for (const [line, shown] of Object.entries(shownModels)) {
        const { exit, stdout, stderr } = await run(line);
        expect(exit, line).toBeLessThanOrEqual(2);
        if (exit === 0) expect(stdout, line).toContain(shown);
        else expect(stderr, line).toContain(error);
      }
    },
  );
});

test.each([
  ['-n 1001', 'the number of processes must be between 1 and 1000'],
  ['-n 1', 'f=2'],
  ['-n 2 --uniform', 'f must be less than n'],
])(
  'statements are rejected for %s, with the reason why that is no model',
  async (options, reason) => {
    const { exit, stdout } = await sameview(`check - ${options}`, { stdin: FORMS.statements });
    expect(exit).toBe(1);
    expect(stdout).toMatch(new RegExp(`claim.model: .*hint: .*${reason}`, 's'));
  },
);
