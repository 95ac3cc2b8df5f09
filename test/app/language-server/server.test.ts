import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PassThrough } from 'node:stream';
import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import type { CodeAction, CompletionItem } from 'vscode-languageserver';
import { createMessageConnection } from 'vscode-languageserver/node';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { serve } from '../../../src/app/language-server/server.js';
import { lyingProof } from '../../../src/proof/byzantine/construction.js';
import { formatWindows } from '../../../src/proof/byzantine/format.js';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { PROGRAM, ROOT, sharedFolder } from '../../folder.js';
import { IS_THOROUGH, slowTest } from '../../law.js';
import { sameview } from '../cli/sameview.js';
import { Editor, type RunningServer } from './editor.js';

const JITI = join(ROOT, 'node_modules/jiti/lib/jiti-cli.mjs');
const folder = sharedFolder();

const HEAD = 'sameview/chain 1\nn=3 f=1 rounds=1\n\n000\n';

/** A server in a process of its own. */
function startServer(...words: readonly string[]): RunningServer {
  const server = spawn(process.execPath, words, { stdio: ['pipe', 'pipe', 'inherit'] });
  const isOver = once(server, 'exit').then(([code]) => code === 0);
  return { input: server.stdin, output: server.stdout, isOver };
}

/** The server of the packed extension for VS Code. */
function packedServer(): RunningServer {
  execFileSync(process.execPath, [JITI, 'tools/editors/vscode/pack.ts'], { cwd: ROOT });
  const packed = unzipSync(readFileSync(join(ROOT, 'tools/editors/vscode/sameview.vsix')));
  for (const [name, bytes] of Object.entries(packed)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
  return startServer(join(folder, 'extension/server.js'));
}

// `npx vitest run test/app/language-server -u` records the exchange again. Then read it.
slowTest.each([
  ['the command lsp', () => startServer(PROGRAM, 'lsp', '--stdio')],
  ['the extension for VS Code', packedServer],
])('%s answers a scripted editor session as in the saved transcript', async (_, start) => {
  const editor = await Editor.open('answer.chain', start());
  await editor.write(`${HEAD}~p2 000 p0@1-p2\n`);
  await editor.askAt('hover', 4, 1);
  await editor.askAt('hover', 4, 6);
  await editor.askAt('completion', 4, 1);
  await editor.askAt('codeAction', 4, 1);
  await editor.write(`${HEAD}~p1 000 p0@1-p2\n`);
  await editor.write('{"format":"sameview/chain","version":1,"model":{}}');
  expect(await editor.close()).toBe(true);
  await expect(editor.transcript).toMatchFileSnapshot('golden/exchange.txt');
});

test.each([
  ['before initialize', ['textDocument/hover', 'shutdown'], [-32002, -32002]],
  ['a second time', ['initialize', 'initialize'], [undefined, -32600]],
  [
    'after shutdown',
    ['initialize', 'shutdown', 'textDocument/hover', 'shutdown', 'initialize', 'unknown'],
    [undefined, undefined, -32600, -32600, -32600, -32600],
  ],
])('rejects requests that arrive %s', async (_, methods, codes) => {
  const [input, output] = [new PassThrough(), new PassThrough()];
  const isOver = serve(input, output);
  const editor = createMessageConnection(output, input);
  editor.listen();
  const params = { processId: null, rootUri: null, capabilities: {} };
  const answers = methods.map((it) => editor.sendRequest(it, params).then(() => undefined, codeOf));
  expect(await Promise.all(answers)).toEqual(codes);
  await editor.sendNotification('exit');
  expect(await isOver).toBe(methods.includes('shutdown') && methods.includes('initialize'));
});

const codeOf = ({ code }: { readonly code: number }): number => code;

slowTest.each([
  ['initialize names', (id: number) => ({ words: [], processId: id })],
  [
    'its command line names',
    (id: number) => ({ words: [`--clientProcessId=${id}`], processId: null }),
  ],
] as const)(
  'exits when the editor process that %s dies, even if stdin is open',
  async (_, startFor) => {
    const editor = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
    const { words, processId } = startFor(editor.pid!);
    const server = startServer(PROGRAM, 'lsp', '--stdio', ...words);
    const connection = createMessageConnection(server.output, server.input);
    connection.listen();
    await connection.sendRequest('initialize', { processId, rootUri: null, capabilities: {} });
    editor.kill('SIGKILL');
    expect(await server.isOver).toBe(false);
    connection.dispose();
  },
);

test.concurrent('exits when its standard input is closed', async () => {
  const server = startServer(PROGRAM, 'lsp');
  server.input.end();
  expect(await server.isOver).toBe(false);
});

slowTest('applying the quick fixes for wrong witnesses makes every link valid', async () => {
  const count = IS_THOROUGH ? 40 : 12;
  const { stdout: chain } = await sameview(`generate -n 4 -f 2 --count ${count} --no-names`);
  const editor = await Editor.open('answer.chain');
  const wrong = chain.replace(/~p\d/g, '~p0').split('\n');
  const diagnostics = await editor.write(wrong.join('\n'));
  expect(diagnostics.length).toBeGreaterThan(count / 2);
  for (const { range } of diagnostics.toReversed()) {
    const { line, character } = range.start;
    const [action] = await editor.askAt<CodeAction[]>('codeAction', line, character);
    const [edit] = action!.edit!.changes![editor.uri]!;
    expect(edit!.range).toEqual({ ...range, start: { line, character: 2 } });
    wrong[line] = wrong[line]!.replace('~p0', `~p${edit!.newText}`);
    await editor.write(wrong.join('\n'));
  }
  expect(await editor.write(wrong.join('\n'))).toMatchObject([{ code: 'claim.unproven' }]);
  await editor.close();
});

test('a finished chain from all 1 to all 0 has no diagnostics', async () => {
  const editor = await Editor.open('answer.chain');
  const steps = 'α^{i+1} = β_0^i ~ β_1^i ~ β_2^i ~ α_2^i ~ α_1^i ~ α_0^i for i = 2, 1, 0';
  expect(await editor.write(`sameview/chain 1\nn=3 f=1\n${steps}\n`)).toEqual([]);
  await editor.close();
});

slowTest('an unfinished chain has its goals at its end, and code actions finish it', async () => {
  const editor = await Editor.open('answer.chain');
  let document = TextDocument.create(editor.uri, 'chain', 0, HEAD);
  const [note] = await editor.write(HEAD);
  expect(note).toMatchObject({ code: 'claim.unproven', range: { start: { line: 3 } } });
  expect(note?.message).toMatch(/Open goals:.*change p0's input.*silence p0/s);
  expect(note?.message).not.toContain('p0@1');
  expect(await editor.askAt('codeAction', 2, 0)).toEqual([]);

  let diagnostics = [note];
  for (let line = 3; line < 3 + 15; line++) {
    const [action] = await editor.askAt<CodeAction[]>('codeAction', line, 0);
    expect(action?.title).toBe(`Insert the next step after line ${line + 1}`);
    expect(action?.isPreferred).toBeUndefined();
    const text = TextDocument.applyEdits(document, action?.edit?.changes?.[editor.uri] ?? []);
    document = TextDocument.create(editor.uri, 'chain', 0, text);
    diagnostics = await editor.write(text);
  }
  expect(diagnostics).toEqual([]);
  expect(await editor.askAt('codeAction', 3 + 15, 0)).toEqual([]);
  await editor.close();
});

slowTest(
  'an invalid link without a fix gets the next step of the execution before it',
  async () => {
    const editor = await Editor.open('answer.chain');
    await editor.write('sameview/chain 1\nn=4 f=2\n0000\n~ 1110 p3@1\n');
    const actions = await editor.askAt<CodeAction[]>('codeAction', 3, 0);
    expect(actions.map(({ title }) => title)).toEqual(['Insert the next step after line 3']);
    await editor.close();
  },
);

test('completion offers all correct processes as witnesses on an unfinished line', async () => {
  const editor = await Editor.open('answer.chain');
  await editor.write(`${HEAD}~p1 000 p0@1-p2\n~`);
  const items = await editor.askAt<CompletionItem[]>('completion', 5, 1);
  expect(items.map(({ label }) => label)).toEqual(['p1', 'p2']);
  await editor.close();
});

const PROOF = 'sameview/proof 1\nn=3 f=1 rounds=1\ntheorem:\n  for each other p, lowest first:\n';
const TEXTBOOK = textbookProof({ n: 4, f: 2, rounds: 2 });
const WINDOWS = formatWindows(lyingProof({ n: 3, f: 1 }, 'short')!);

test('the title of a quick fix for two lines says what both become', async () => {
  const editor = await Editor.open('answer.proof');
  const wrong = TEXTBOOK.replaceAll('silence(p) from round 1', 'silence(p) from round rounds');
  const [error] = await editor.write(wrong);
  const [action] = await editor.askAt<CodeAction[]>('codeAction', error!.range.start.line, 0);
  expect(action?.title).toMatch(/mean silence\(p\) from round 1 on line \d+, and undo silence/);
  await editor.close();
});

test.each([
  ['answer.chain', '', 'format.syntax'],
  ['answer.proof', `${PROOF}    q proposes 1\n`, 'proof.unknown-name'],
  ['answer.proof', `${PROOF}    p proposes 1\n`, 'link.no-witness'],
  ['answer.txt', WINDOWS.replace('f=1', 'f=0'), 'window.too-small'],
  ['answer.txt', `# A comment\r\n${PROOF}    q proposes 1\n`, 'proof.unknown-name'],
  ['answer.windows', `${WINDOWS}p0`, 'format.syntax'],
  ['answer.run', 'p0: a!\np1: a? b?\n', 'run.received-unsent'],
])('the file %s with the text %j gets the diagnostic code %s', async (name, text, code) => {
  const editor = await Editor.open(name);
  const [first] = await editor.write(text);
  expect(first?.code).toBe(code);
  await editor.close();
});

slowTest('responds while checking a large proof, and cancels the check on an edit', async () => {
  const editor = await Editor.open('answer.proof');
  const proof = textbookProof({ n: 300, f: 298, rounds: 298 });
  let isChecked = false;
  const version = await editor.send(proof);
  void editor.diagnosticsOf(version).then(() => {
    isChecked = true;
  });
  await editor.askAt('hover', 0, 0);
  expect(await editor.write('sameview/proof 1\n')).toHaveLength(1);
  expect(isChecked).toBe(false);
  await editor.close();
});

test.each([
  ['a.proof', TEXTBOOK, 12, 8, /Silence each.*to: p is silent/s],
  ['a.chain', 'sameview/chain 1\nn=3 f=1\nα_j^i ~ α_{j+1}^i', 2, 1, /with j = 0…1, i = 0…2/],
  ['a.run', 'p0: [] a!\np1: a? []\n', 0, 0, /^If p0 crashes:.*p1 rolls back.*domino effect/s],
  ['cr.proof', TEXTBOOK.replaceAll('\n', '\r'), 12, 8, /to: p is silent/],
  ['a.windows', WINDOWS, 9, 6, /^p0=1 hears p1=1 p2=0\nIn this window, p1 is Byzantine/],
  ['b.windows', WINDOWS, 3, 12, /^p0=1 hears p1=1 p2=0\n`/],
])('hovering over a word in %s explains it', async (name, text, line, at, words) => {
  const editor = await Editor.open(name);
  expect((await editor.write(text)).filter((it) => it.code !== 'claim.unproven')).toEqual([]);
  const { contents } = await editor.askAt<{ contents: { value: string } }>('hover', line, at);
  expect(contents.value.replace('```text\n', '')).toMatch(words);
  await editor.close();
});

test.each([
  [['plaintext'], 'plaintext', /^lemma/],
  [['plaintext', 'markdown'], 'plaintext', /^lemma/],
  [['markdown', 'plaintext'], 'markdown', /^````text\nlemma.*\n```\n````$/s],
])('an editor that shows %j gets a hover in %s', async (contentFormat, kind, value) => {
  const capabilities = { textDocument: { hover: { contentFormat } } };
  const editor = await Editor.open('answer.proof', undefined, capabilities);
  await editor.write('```\nsameview/proof 1\nlemma silence(p) from round k:\n```\n');
  expect(await editor.askAt('hover', 2, 8)).toEqual({
    contents: { kind, value: expect.stringMatching(value) },
  });
  await editor.close();
});
