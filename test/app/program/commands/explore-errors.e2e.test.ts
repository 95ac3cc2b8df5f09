import { expect, test } from 'vitest';
import { sharedChromium } from '../../../explorer/browser/chromium.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { sameview } from '../../cli/sameview.js';

const chromium = sharedChromium({ reusesTabs: true });
const write = writerIn(sharedFolder());

const CHAIN = 'sameview/chain 1\nn=3 f=1 rounds=1\n';
const STORY = '"servers":3,"steps":[{"x":1}]';
const TRACE = '{"format":"sameview/replication-trace","version":1,"servers":["a","b","c"]}\n';
const VIOLATION = (await sameview('replicate explore --break own-value --format trace')).stdout;
const WINDOWS = (await sameview('generate -n 3 -f 1 --failures byzantine')).stdout;

const BROKEN: readonly (readonly [command: string, name: string, text: string])[] = [
  ['check', 'syntax.chain', `${CHAIN}000\n~p1 000 p0@@1\n`],
  ['check', 'title.txt', 'homework: two\n000\n~p1 000 p0@1-p2\n'],
  ['check', 'chain.ndjson', '{"model":{"n":3,"f":1,"rounds":1}}\n'],
  ['check', 'syntax.proof', 'sameview/proof 1\nn=3 f=1 rounds=1\nlemma ???\n'],
  ['check', 'proof.json', '{"format":"sameview/proof",\n"version":1,\n"lemmas":}\n'],
  ['check', 'syntax.windows', 'sameview/windows 1\nn=3 f=1\nfoo\n'],
  ['check', 'rejected.windows', WINDOWS.replace('p1=0 p2=0  #', 'p1=0 p2=1  #')],
  ['recover', 'no-header.run', 'web: order\n'],
  ['recover', 'no-header.txt', 'web: order\n'],
  ['recover', 'title-of-run.txt', 'My run\np0: a! []\np1: a? []\n'],
  ['recover', 'no-colon.txt', 'p0 a! []\np1: a? []\n'],
  ['recover', 'misspelled.run', 'sameview/rum 1\nweb: order!\n'],
  ['recover', 'names.run', 'web: order!\ndb: order? order?\n'],
  ['recover', 'run.json', '{"messages":[],"events":[[]]}\n'],
  ['recover', 'spans.json', '{"resourceSpans":[{"x":}]}\n'],
  ['recover --log', 'clocks.log', 'web {"web":1} send\nweb {"web":3} stop\n'],
  ['replicate', 'story.json', `{"format":"sameview/replication","version":1,\n${STORY}}\n`],
  ['replicate', 'no-format.json', `{${STORY}}\n`],
  ['replicate trace', 'event.ndjson', `${TRACE}{"server":"a","event":"<b>"}\n`],
  ['replicate trace', 'no-header.ndjson', '{"server":"a","event":"crash"}\n'],
  ['replicate trace', 'violation.ndjson', VIOLATION],
];

test.for(BROKEN)('the page has the diagnosis of "%s %s"', async ([command, name, text]) => {
  const path = write(name, text);
  const { stdout, stderr } = await sameview(`${command} ${path}`);
  const printed = stdout + stderr;
  const [, line, code, message] = new RegExp(`${name}:(\\d+):\\d+: (\\S+): (.*)`).exec(printed)!;
  const [, quoted = '', indent = '', carets = ''] = /│ (.*)\n +│ ( *)(\^+)/.exec(printed)!;

  const page = await sameview(`explore ${command.includes('--log') ? '--log ' : ''}${path}`);
  const phone = { viewport: { width: 360, height: 740 } };
  const visit = await chromium.visit(chromium.save(page.stdout), phone);
  const [gist, reason, hint] = await visit.page.locator('.diagnosis p').allTextContents();
  expect([gist, reason]).toEqual([expect.stringContaining(`line ${line}. ${code}`), message]);
  // The command may go on to advise options that only it has.
  expect(printed).toContain(hint?.replace('Hint', 'hint') ?? '');
  expect(hint !== undefined).toBe(printed.includes('hint:'));

  const marked = await visit.page
    .locator('.quoted-lines code:has(mark)')
    .evaluate(({ childNodes }) => [...childNodes].map((node) => node.textContent));
  const [from, to] = [indent.length, indent.length + carets.length];
  const parts = [quoted.slice(0, from), quoted.slice(from, to), quoted.slice(to)];
  expect(marked.filter(Boolean)).toEqual(parts.filter(Boolean));
  expect(await visit.overflow()).toBeLessThanOrEqual(0);
});
