import { PassThrough, type Readable, type Writable } from 'node:stream';
import {
  createProtocolConnection,
  type ProtocolConnection,
  type PublishDiagnosticsParams,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node';
import { serve } from '../../../src/app/language-server/server.js';

/** A running server, and whether it ends in good order. */
export interface RunningServer {
  readonly input: Writable;
  readonly output: Readable;
  readonly isOver: Promise<boolean>;
}

/** A server in this process. */
function ownServer(): RunningServer {
  const [input, output] = [new PassThrough(), new PassThrough()];
  return { input, output, isOver: serve(input, output) };
}

/** An editor with one file open, which writes down what it says and what it is answered. */
export class Editor {
  readonly #connection: ProtocolConnection;
  readonly #isOver: Promise<boolean>;
  readonly #transcript: string[] = [];
  readonly #waiting = new Map<number, (answer: PublishDiagnosticsParams) => void>();
  #version = 0;

  private constructor(
    readonly uri: string,
    { input, output, isOver }: RunningServer,
  ) {
    this.#isOver = isOver;
    this.#connection = createProtocolConnection(
      new StreamMessageReader(output),
      new StreamMessageWriter(input),
    );
    this.#connection.onNotification('textDocument/publishDiagnostics', (params) =>
      this.#waiting.get(params.version)?.(params),
    );
    this.#connection.listen();
  }

  /** Greets a server for a file with this name. */
  static async open(name: string, server = ownServer(), capabilities = {}): Promise<Editor> {
    const editor = new Editor(`file:///homework/${name}`, server);
    await editor.ask('initialize', { processId: null, rootUri: null, capabilities });
    return editor;
  }

  get transcript(): string {
    return this.#transcript.join('');
  }

  async ask<Answer>(method: string, params: object): Promise<Answer> {
    this.#note('→', method, params);
    const answer = await this.#connection.sendRequest<Answer>(method, params);
    this.#note('←', method, answer);
    return answer;
  }

  /** Asks about a place of the file. Lines and columns count from 0. */
  askAt<Answer>(method: string, line: number, character: number): Promise<Answer> {
    const position = { line, character };
    const range = { start: position, end: position };
    const textDocument = { uri: this.uri };
    const params =
      method === 'codeAction'
        ? { textDocument, range, context: { diagnostics: [] } }
        : { textDocument, position };
    return this.ask(`textDocument/${method}`, params);
  }

  /** Replaces the whole text, and waits until the server says what is wrong with it. */
  async write(text: string): Promise<PublishDiagnosticsParams['diagnostics']> {
    const answered = this.diagnosticsOf(this.#version + 1);
    await this.send(text);
    const answer = await answered;
    this.#note('←', 'textDocument/publishDiagnostics', answer);
    return answer.diagnostics;
  }

  /** Replaces the text without waiting; gives the number of its version. */
  async send(text: string): Promise<number> {
    const version = ++this.#version;
    const [method, params] =
      version === 1
        ? ['didOpen', { textDocument: { uri: this.uri, languageId: 'sameview', version, text } }]
        : ['didChange', { textDocument: { uri: this.uri, version }, contentChanges: [{ text }] }];
    if (text.length < 1000) this.#note('→', `textDocument/${method}`, params as object);
    await this.#connection.sendNotification(`textDocument/${method}`, params);
    return version;
  }

  diagnosticsOf(version: number): Promise<PublishDiagnosticsParams> {
    return new Promise((resolve) => this.#waiting.set(version, resolve));
  }

  /** Says goodbye; tells whether the server ended in good order. */
  async close(): Promise<boolean> {
    await this.ask('shutdown', {});
    await this.#connection.sendNotification('exit');
    return this.#isOver;
  }

  #note(direction: '→' | '←', method: string, content: unknown): void {
    this.#transcript.push(`${direction} ${method} ${JSON.stringify(content, null, 2)}\n\n`);
  }
}
