import { join } from 'node:path';
import { expect, test } from 'vitest';
import { COMMANDS } from '../../../src/app/program/command-list.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { shareScenarioWorker } from '../../scenario/shared-worker.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';
import { sameview } from './sameview.js';

searchInTestProcess();
shareScenarioWorker();

/**
 * A name that forges output, or takes over the reader's terminal. It gives commands to a CI
 * service, resets a terminal, hides and reorders text, links to a page, and begins lines of its
 * own.
 */
const HOSTILE =
  '::error::forged ##vso[x\u001bc\u001b[8m\u001b]8;;http:a\u0007\u009b8m\u202ey\u2066\u200b' +
  '\r\naccepted: forged\r::error::forged\n';

/** What a terminal, a log or a CI service obeys, and the lines that the name begins. */
const OBEYED = new RegExp(
  [
    '[\\0-\\x08\\x0b-\\x1f\\x7f-\\x9f\\u061c\\u200b-\\u200f\\u2028-\\u202e\\u2060-\\u2069\\ufeff]',
    '^accepted: forged',
    '^\\s*::error::forged',
    '##vso\\[',
  ].join('|'),
  'mu',
);

/** The colour codes that sameview itself prints. */
const COLOURS = /\u001b\[(1|2|22|31|32|33|36|39)m/g;

/** A page's scripts are our own. The data that they show is embedded separately, as JSON. */
const SCRIPTS = /<script(?! type="application\/json").*?<\/script>/gs;

const folder = sharedFolder();
const file = writerIn(folder);

function lines(name: string, content: readonly object[]): string {
  return file(name, content.map((it) => `${JSON.stringify(it)}\n`).join(''));
}

const head = (format: string) => ({ format: `sameview/${format}`, version: 1 });
const model = { n: 3, f: 1, rounds: 1 };
const SHORT_CHAIN = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n';
const BROKEN_CHAIN = `${SHORT_CHAIN}111\n`;

const named = (inputs: string) => ({ inputs, name: HOSTILE });
const chains = [
  file('chain.json', { ...head('chain'), model, executions: [named('000'), named('001')] }),
  file('broken.json', { ...head('chain'), model, executions: [named('000'), named('111')] }),
  file('field.json', { ...head('chain'), model, [HOSTILE]: HOSTILE }),
  file('text.chain', SHORT_CHAIN + HOSTILE),
  file(`${HOSTILE}.chain`, BROKEN_CHAIN),
  file(`right ${HOSTILE}.chain`, SHORT_CHAIN),
];
const lemma = { name: HOSTILE, processes: ['p'], round: 'k', from: [], to: [], body: [] };
const others = [
  file('proof.json', { ...head('proof'), lemmas: [lemma], theorem: [] }),
  file('a.proof', `sameview/proof 1\ntheorem:\n  ${HOSTILE}`),
  file('a.simplices', `sameview/simplices 1\nn=3 f=1 rounds=1 agreement=1\n${HOSTILE}`),
];
const run = file('run.json', {
  ...head('run'),
  names: [HOSTILE, `${HOSTILE}2`],
  messages: [{ from: 0, to: 1, label: HOSTILE }],
  events: [
    [{ kind: 'init', value: HOSTILE }, { kind: 'send', message: 0 }, { kind: 'crash' }],
    [
      { kind: 'receive', message: 0 },
      { kind: 'checkpoint', label: HOSTILE },
    ],
  ],
});
const log = lines('log.ndjson', [
  { host: HOSTILE, clock: { [HOSTILE]: 1 }, event: HOSTILE },
  { host: HOSTILE, clock: { [HOSTILE]: 2 }, event: `checkpoint ${HOSTILE}` },
  { host: 'b', clock: { [HOSTILE]: 2, b: 1 }, event: HOSTILE },
]);
const story = file('story.json', {
  ...head('replication'),
  title: HOSTILE,
  servers: 3,
  chosen: { 1: HOSTILE },
  steps: [{ request: 0, command: HOSTILE }, { campaign: 0 }, { deliver: 'all' }],
});
const servers = { ...head('replication-trace'), servers: [HOSTILE, 'p1', 'p2'] };
const traces = [
  lines('wrong.ndjson', [
    servers,
    { event: 'accept', server: HOSTILE, ballot: '1.p1', slot: 1, value: HOSTILE },
  ]),
  lines('right.ndjson', [
    { ...servers, firstBallot: `1.${HOSTILE}`, quorum: { promises: 3, accepts: 1 } },
    ...['accept', 'chosen', 'execute'].map((event) => ({
      event,
      server: HOSTILE,
      ...(event === 'execute' ? {} : { ballot: `1.${HOSTILE}` }),
      slot: 1,
      value: HOSTILE,
    })),
  ]),
  lines('other-names.ndjson', [
    { ...servers, mapping: { event: HOSTILE, events: { [HOSTILE]: 'prepare' } } },
    { [HOSTILE]: `${HOSTILE}2` },
  ]),
];
const shard = file('shard.json', { ...head('shard'), tool: HOSTILE, model, generated: HOSTILE });
const assignment = file('assignment.json', {
  ...head('assignment'),
  title: HOSTILE,
  parts: [{ name: 'a', model }],
});
file(`class/${HOSTILE}/a.chain`, BROKEN_CHAIN);
file(`class/eve/a${HOSTILE}.chain`, BROKEN_CHAIN);
const expected = { exit: 0, stdout: [HOSTILE] };
file('case/scenario.json', {
  ...head('scenario'),
  title: HOSTILE,
  run: 'check x',
  expect: expected,
});

function algorithm(name: string, decide: string): string {
  const hostile = JSON.stringify(HOSTILE);
  const text = `const hostile = ${hostile};
    export const algorithm = { name: hostile, rounds: () => 1, init: (p, n, f, input) => input,
      send: (own) => own, receive: (own) => own, decide: (own) => { ${decide} } };`;
  return file(name, text);
}
const right = algorithm('right.mjs', 'return own;');
const wrong = [
  algorithm('throws.mjs', 'throw new Error(hostile);'),
  algorithm('decides.mjs', 'return hostile;'),
  file('breaks.mjs', `throw new Error(${JSON.stringify(HOSTILE)});`),
];

type Line = readonly string[];

const reported = (...words: Line): readonly Line[] =>
  ['human', 'json', 'github', 'sarif', 'junit'].map((it) => [...words, '--reporter', it]);
const formatted = (formats: string, ...words: Line): readonly Line[] =>
  formats.split(' ').map((it) => [...words, '--format', it]);

const LINES: Readonly<Record<string, readonly Line[]>> = {
  'the arguments of every command': [
    [HOSTILE],
    ['help', HOSTILE],
    ...COMMANDS.flatMap(({ name }) => [
      [name, HOSTILE],
      [name, `--${HOSTILE}`],
      [name, HOSTILE, HOSTILE],
      [name, HOSTILE, '-f', '1'],
      [name, HOSTILE, '-n', HOSTILE, '-f', '1'],
    ]),
  ],
  'files that every command is given': [chains[4]!, chains[5]!, log].flatMap((path) =>
    COMMANDS.map(({ name }) => [name, path]),
  ),
  'chains and proofs': [
    ...[...chains, ...others].flatMap((it) => reported('check', it)),
    ['expand', others[0]!, '-n', '3', '-f', '1'],
    ...formatted('text ascii svg tikz beamer mermaid', 'draw', chains[0]!),
    ['draw', '000', '--process-names', `${HOSTILE},b,c`],
    ['draw', '000', '--process-names', 'a\u2028b,c'],
    ['explore', chains[0]!],
    ...reported('merge', shard),
  ],
  'runs and logs': [
    ...formatted('text svg tikz beamer json dot run', 'recover', run),
    ...formatted('text json dot run', 'recover', log, '--log', '--crash', 'b'),
    ['explore', log, '--log'],
    ['recover', 'cut', run, HOSTILE],
    ['recover', 'zigzag', run, `${HOSTILE}2.1`, `${HOSTILE}2.0`],
    ['recover', log, '--log', '--parser', HOSTILE],
    ['recover', log, '--log', '--execution', HOSTILE],
  ],
  'stories and traces of replication': [
    ...formatted('text ascii svg tikz beamer', 'replicate', 'story', story),
    ...traces.flatMap((it) => reported('replicate', 'trace', it)),
    ...traces.flatMap((it) => formatted('text svg tikz beamer', 'replicate', 'trace', it)),
    ...traces.map((it) => ['explore', it]),
  ],
  'what students and strangers hand in': [
    ...reported('grade', assignment, join(folder, 'class')),
    ...formatted('csv json', 'grade', assignment, join(folder, 'class')),
    ...reported('scenarios', join(folder, 'case')),
  ],
  algorithms: [
    ...reported('refute', right, '-n', '3', '-f', '1'),
    ...reported('run', right, '000', '-f', '1'),
    ...reported('valence', right, '-n', '3', '-f', '1'),
    ['run', right, '000', '-f', '1', '--trace'],
    ['refute', right, '-n', '3', '-f', '1', '--property', HOSTILE],
    ...wrong.map((it) => ['refute', it, '-n', '3', '-f', '1']),
    ...wrong.map((it) => ['run', it, '000', '-f', '1', '--reporter', 'github']),
  ],
};

test.each(Object.keys(LINES))('control codes are neutralised in text from %s', async (group) => {
  for (const words of LINES[group]!) {
    const { exit, ...written } = await sameview(words, { env: { FORCE_COLOR: '1' } });
    expect(exit).not.toBe(70);
    for (const text of Object.values(written)) {
      const found = OBEYED.exec(text.replace(SCRIPTS, '').replace(COLOURS, ''));
      const excerpt = found?.input.slice(Math.max(found.index - 40, 0), found.index + 40);
      expect({ words, excerpt }).toEqual({ words, excerpt: undefined });
    }
  }
});
