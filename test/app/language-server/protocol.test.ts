import { PassThrough, Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { LSPErrorCodes } from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { formatOf } from '../../../src/app/language-server/open-text.js';
import { serve } from '../../../src/app/language-server/server.js';
import * as runEditor from '../../../src/topics/rollback-recovery/report/editor.js';

const INITIALIZE = { id: 1, method: 'initialize', params: { processId: null, capabilities: {} } };

/** Sends all messages at once, closes the input, and returns the responses. */
async function session(...messages: readonly object[]) {
  const bodies = messages.map((message) => JSON.stringify({ jsonrpc: '2.0', ...message }));
  const input = bodies.map((body) => `Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  const chunks: string[] = [];
  const output = new PassThrough().on('data', (chunk) => chunks.push(String(chunk)));
  const isOrderly = await serve(Readable.from([Buffer.from(input.join(''))]), output);
  const sent = chunks.filter((chunk) => chunk.startsWith('{')).map((chunk) => JSON.parse(chunk));
  return { isOrderly, responses: sent.filter(({ id }) => id !== undefined) };
}

test.each([[[{ method: 'exit' }]], [[]]])(
  'each request of a piped session gets its response, with the ending %j',
  async (ending) => {
    const ids = Array.from({ length: 30 }, (_, i) => i + 2);
    const requests = ids.map((id) => ({ id, method: id === 31 ? 'shutdown' : 'unknown' }));
    const { isOrderly, responses } = await session(INITIALIZE, ...requests, ...ending);
    expect([isOrderly, responses.map(({ id }) => id)]).toEqual([true, [1, ...ids]]);
  },
);

test('a cancelled request gets RequestCancelled', async () => {
  // Checking this takes many time slices, between which the cancellation is read.
  const text = 'sameview/chain 1\nn=150 f=1\nα^i = α_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i\n';
  const uri = 'file:///long.chain';
  const position = { line: 2, character: 1 };
  const range = { start: position, end: position };
  const { responses } = await session(
    INITIALIZE,
    {
      method: 'textDocument/didOpen',
      params: { textDocument: { uri, languageId: '', version: 1, text } },
    },
    { id: 2, method: 'textDocument/codeAction', params: { textDocument: { uri }, range } },
    { method: '$/cancelRequest', params: { id: 2 } },
  );
  expect(responses[1]).toMatchObject({ id: 2, error: { code: LSPErrorCodes.RequestCancelled } });
});

test.each([
  ['git:/order.run?%7B%22ref%22%3A%22a.chain%22%7D', 'plaintext', 'run'],
  ['untitled:Untitled-1', 'sameview-run', 'run'],
  ['untitled:Untitled-1', 'run', 'run'],
  ['file:///order.chain', 'sameview-run', 'chain'],
])('%s in the language %s is read as a %s', async (uri, language, format) => {
  const document = TextDocument.create(uri, language, 1, 'p0: [] a!\np1: a?\n');
  expect(await formatOf(document, new AbortController().signal)).toBe(
    format === 'run' ? runEditor : format,
  );
});
