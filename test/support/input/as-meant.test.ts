import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { draws, slowLaw, slowTest } from '../../law.js';

/** A chain whose last link is wrong, so that a place is told, too. */
const CHAIN = `sameview/chain 1
n=4 f=1 rounds=1

1000 p0@1
~p2 1000 p0@1:p1
~p1 1000 p0@1-p3  # für Übung
~p3 1000
`;

const utf16 = (text: string) => Buffer.from(text, 'utf16le');

/** What editors, mail programs and people make of a text; no place in it moves. */
const CHANGES: Readonly<Record<string, (text: string) => string | Buffer>> = {
  'with Windows line endings': (text) => text.replaceAll('\n', '\r\n'),
  'with a byte-order mark': (text) => `\ufeff${text}`,
  'in UTF-16': (text) => utf16(`\ufeff${text}`),
  'in UTF-16, big-endian': (text) => utf16(`\ufeff${text}`).swap16(),
  'with typographic dashes': (text) => text.replaceAll('-p', '–p'),
  'with minus signs': (text) => text.replaceAll('-p', '−p'),
  'with ∼ for ~': (text) => text.replaceAll('~', '∼'),
  'with full-width symbols': (text) => text.replaceAll('~', '～').replaceAll('@', '＠'),
  'with non-breaking spaces': (text) => text.replaceAll(' ', '\u00a0'),
  'with capitals': (text) => text.replaceAll(/p(?=\d)/g, 'P').replace('n=4 f=1', 'N=4 F=1'),
  'with full-width spaces': (text) => text.replaceAll(' ', '\u3000'),
  'with spaces and commas in its model': (text) =>
    text.replace(/n ?= ?4 f=1 /i, 'n = 4, f = 1, ').replace('rounds=1', 'rounds = 1'),
  'with capitals in its first line': (text) => text.replace('sameview/chain', 'Sameview/Chain'),
};

/** Checks a chain. Drops the excerpt from the output, because it shows the text as typed. */
async function check(stdin: string | Uint8Array, options = ''): ReturnType<typeof sameview> {
  const result = await sameview(`check -${options}`, { stdin });
  return { ...result, stdout: result.stdout.replace(/^ +(\d* │|\d+ [-+] ).*\n/gm, '') };
}

const { exit: EXIT, stdout: VERDICT } = await check(CHAIN);

test('the plain chain that these tests reformat parses, and is rejected at its last link', () => {
  expect([EXIT, VERDICT.split('\n')[0]]).toEqual([
    1,
    expect.stringContaining('<stdin>:7:2: link.'),
  ]);
});

test.each(Object.keys(CHANGES))(
  'a chain %s gets the same verdict as the plain chain',
  async (name) => {
    const stdin = CHANGES[name]!(CHAIN);
    expect(await check(stdin)).toMatchObject({ exit: EXIT, stdout: VERDICT });
  },
);

test.each([
  ['Windows-1252', Buffer.from(CHAIN.replace('-p', '\x96p'), 'latin1')],
  ['UTF-16 without a byte-order mark', utf16(CHAIN)],
  ['UTF-16 with half a surrogate pair', utf16(`\ufeff# \ud800\n${CHAIN}`)],
])('a chain in %s is an error that says how to save it', async (_, stdin) => {
  const { exit, stdout } = await check(stdin);
  expect(exit).toBe(2);
  expect(stdout).toMatch(/^<stdin>:\d+:\d+: format.encoding: .*hint: .*save .* as UTF-8/s);
});

test.each(Object.keys(CHANGES).slice(2))('--strict rejects a chain %s', async (name) => {
  const stdin = CHANGES[name]!(CHAIN);
  expect((await sameview('check - --strict', { stdin })).exit).toBe(2);
});

slowTest.each([
  ['in a code fence', `\`\`\`text\n${CHAIN}\`\`\`\n`],
  ['below a title', `Sheet 3, exercise 1\nAda, 1234567\n\n${CHAIN}`],
  ['in a quoted email', CHAIN.replaceAll(/^/gm, '> ')],
  ['with colours', CHAIN.replaceAll(/^.+$/gm, '\x1b[32m$&\x1b[0m')],
  ['with quotation marks', CHAIN.replace('1000 p0@1\n', '“1000 p0@1”\n')],
  ['with its model in the first line', CHAIN.replace('1\nn=4', '1 n=4')],
  ['without its first line', CHAIN.replace('sameview/chain 1\n', '')],
])('a chain %s gets the same verdict as the plain chain, with a note', async (_, stdin) => {
  const { exit, stdout, stderr } = await check(stdin);
  expect([exit, placeless(stdout)]).toEqual([EXIT, placeless(VERDICT)]);
  if (!stdin.includes('1 n=4')) expect(stderr).toMatch(/^<stdin>:\d+:\d+: note: \S/);
});

function placeless(text: string): string {
  return text.replaceAll(/<stdin>:\d+:\d+/g, '');
}

test('a chain may omit its model if -n, -f and -r are given', async () => {
  const stdin = CHAIN.split('\n').slice(3).join('\n');
  expect((await sameview('check - -n 4 -f 1 -r 1', { stdin })).exit).toBe(EXIT);
  expect((await check(stdin)).exit).toBe(2);
});

test('each auto-corrected character, such as – for -, gets one note, in JSON too', async () => {
  const stdin = CHAIN.replaceAll('-p', '–p').replaceAll('~', '∼');
  const { stdout, stderr } = await sameview('check - --reporter json', { stdin });
  const notes = [
    { source: '<stdin>', at: { line: 5, column: 1 }, message: 'read ∼ as ~' },
    { source: '<stdin>', at: { line: 6, column: 14 }, message: 'read – as -' },
  ];
  expect(JSON.parse(stdout).notes).toEqual(notes);
  expect(stderr).toBe('<stdin>:5:1: note: read ∼ as ~\n<stdin>:6:14: note: read – as -\n');
});

const PROOF = `sameview/proof 1
theorem:
  for each other p, highest first:
    p proposes 1
`;

test.each([
  ['is indented as a whole', PROOF.replaceAll(/^/gm, '    ')],
  ['is quoted in an email', PROOF.replaceAll(/^(?=.)/gm, '>> ')],
])('a proof file that %s gets the same verdict as the original', async (_, stdin) => {
  const { exit, stdout } = await check(stdin, ' -n 3 -f 1 -r 0');
  const meant = await check(PROOF, ' -n 3 -f 1 -r 0');
  expect([exit, placeless(stdout)]).toEqual([meant.exit, placeless(meant.stdout)]);
  expect(meant.exit).toBeLessThan(2);
});

const RUN = 'p0: [] a! b!-p1 c? x\np1: a? [] c!\n';

test.each([
  ['with non-breaking spaces', RUN.replaceAll(' ', '\u00a0')],
  ['with a typographic dash', RUN.replace('-p1', '–p1')],
  ['with capitals', RUN.replaceAll('p', 'P')],
  ['with full-width symbols', RUN.replaceAll(':', '：').replaceAll('!', '！')],
  ['with × for x', RUN.replace('x', '×')],
  ['in a quoted email', RUN.replaceAll(/^(?=.)/gm, '> ')],
])('recover reads a file %s like the clean file, and notes the correction', async (_, stdin) => {
  const meant = await sameview('recover -', { stdin: RUN });
  const { exit, stdout, stderr } = await sameview('recover -', { stdin });
  expect([exit, stdout]).toEqual([meant.exit, meant.stdout]);
  expect(stderr).toMatch(/^<stdin>:1:\d+: note: \S/);
  expect((await sameview('recover - --strict', { stdin })).exit).toBe(2);
});

test('capital letters in a process name are kept, and get no note', async () => {
  const { stdout, stderr } = await sameview('recover - --format run', { stdin: 'p0 P1: [] x\n' });
  expect([stdout, stderr]).toEqual([expect.stringContaining('p0 P1:'), '']);
});

test.each([
  ['rich text', 'check -', `{\\rtf1\\ansi ${CHAIN}}`, 'save the file as plain text'],
  ['JSON below a comment', 'check -', '// today\n{}', 'delete this comment'],
  ['a list without a header', 'replicate trace -', '[\n  {}\n]', 'start the trace with a header'],
  ['a log without a header', 'replicate trace -', '{"a":1}\n', '; use --header if it is in'],
  ['plain text as a log', 'replicate trace -', 'started\n', '; use --header if it is in'],
])('%s is rejected with a hint at the real cause', async (_, command, stdin, cause) => {
  const stdout = expect.stringContaining(cause);
  expect(await sameview(command, { stdin })).toEqual({ exit: 2, stdout, stderr: '' });
});

const LOG = `order sent
bank {"bank":1}
checkpoint saved
bank {"bank":2}
order received
shop {"shop":1, "bank":1}
`;

test.each([
  ['with colours', LOG.replaceAll(/^.+$/gm, '\x1b[32m$&\x1b[0m')],
  ['in a quoted email', LOG.replaceAll(/^(?=.)/gm, '> ')],
  ['in a code fence', `\`\`\`\n${LOG}\`\`\`\n`],
  ['that is indented', LOG.replaceAll(/^(?=.)/gm, '    ')],
  ['with typographic quotation marks', LOG.replaceAll(/"(\w+)"/g, '“$1”')],
])('a log %s gives the same recovery line as the clean log', async (_, stdin) => {
  const command = 'recover - --log --crash bank --format json';
  const { exit, stdout } = await sameview(command, { stdin });
  const meant = await sameview(command, { stdin: LOG });
  expect([exit, linesOf(stdout)]).toEqual([meant.exit, linesOf(meant.stdout)]);
  expect(linesOf(stdout)).toMatchObject([{ state: 'checkpoint' }, { state: 'present' }]);
});

function linesOf(json: string): unknown {
  return JSON.parse(json).line;
}

slowTest('a JSON document may be inside a code fence', async () => {
  const { stdout: json } = await sameview('generate -n 3 -f 1 --format json');
  const stdin = `\n\`\`\`json\n${json}\`\`\`\n`;
  const [{ exit, stderr }, strict] = await Promise.all([
    check(stdin),
    sameview('check - --strict', { stdin }),
  ]);
  expect([exit, stderr]).toEqual([0, '<stdin>:1:1: note: ignored the code fence ```\n']);
  expect(strict.exit).toBe(2);
});

test('the argument “000 P0@1–p2” is read as the execution 000 p0@1-p2', async () => {
  const [meant, written] = await Promise.all(
    ['000 p0@1-p2', '“000 P0@1–p2”'].map((it) => sameview(['view', it, '-f', '1'])),
  );
  expect(written).toEqual(meant);
});

slowLaw([fc.shuffledSubarray(Object.keys(CHANGES).slice(7), { minLength: 2 })], {
  numRuns: draws(60),
})('a chain with several typographic variations at once gets the same verdict', async (names) => {
  const stdin = names.reduce((text, name) => String(CHANGES[name]!(text)), CHAIN);
  expect(await check(stdin)).toMatchObject({ exit: EXIT, stdout: VERDICT });
});
