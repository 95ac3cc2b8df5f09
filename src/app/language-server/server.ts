import type { Readable, Writable } from 'node:stream';
import {
  type CancellationToken,
  CodeActionKind,
  createConnection,
  type InitializeParams,
  type InitializeResult,
  LSPErrorCodes,
  MarkupKind,
  ResponseError,
  TextDocumentSyncKind,
  TextDocuments,
} from 'vscode-languageserver';
import {
  createProtocolConnection,
  ErrorCodes,
  Message,
  type MessageWriter,
} from 'vscode-languageserver/node';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { diagnose, toLspDiagnostic } from './diagnose.js';
import { fillGapActions } from './gap-edits.js';
import { hover } from './hover.js';
import { formatOf } from './open-text.js';
import { quickFixActions } from './quick-fix.js';
import { transportOver } from './transport.js';
import { addWitnessActions, completeWitness } from './witness-edits.js';

const CAPABILITIES: InitializeResult = {
  serverInfo: { name: 'sameview' },
  capabilities: {
    textDocumentSync: TextDocumentSyncKind.Incremental,
    hoverProvider: true,
    completionProvider: { triggerCharacters: ['~'] },
    codeActionProvider: {
      codeActionKinds: [CodeActionKind.QuickFix, CodeActionKind.RefactorRewrite],
    },
  },
};

/**
 * Serves the Language Server Protocol until the editor exits or disconnects. Resolves to whether
 * the shutdown was orderly.
 */
export function serve(input: Readable, output: Writable): Promise<boolean> {
  let unwatch = (): void => undefined;
  const over = new Promise<boolean>((resolve) => {
    const { reader, writer, answered } = transportOver(input, output);
    const endNow = (): void => resolve(watchDog.shutdownReceived);
    const end = (): void => void answered().then(endNow);
    const watchDog = {
      shutdownReceived: false,
      initialize: ({ processId }: InitializeParams) => {
        unwatch = watchEditor(processId, endNow);
      },
      exit: end,
    };
    const connection = createConnection((logger) => {
      const messageStrategy = new EditorSession(writer);
      return createProtocolConnection(reader, writer, logger, { messageStrategy });
    }, watchDog);
    input.on('end', end).on('close', end);
    const documents = new TextDocuments(TextDocument);
    handleRequests(connection, documents);
    publishDiagnostics(connection, documents);
    documents.listen(connection);
    connection.listen();
  });
  return over.finally(() => unwatch());
}

type Connection = ReturnType<typeof createConnection>;

function handleRequests(connection: Connection, documents: TextDocuments<TextDocument>): void {
  let hoverKind: MarkupKind | undefined;
  connection.onInitialize(({ capabilities }) => {
    // The editor lists the formats that it can show, with the preferred one first.
    hoverKind = capabilities.textDocument?.hover?.contentFormat?.find(MarkupKind.is);
    return CAPABILITIES;
  });

  connection.onHover(({ textDocument, position }, token) => {
    const document = documents.get(textDocument.uri);
    return document ? hover(document, position, signalOf(token), hoverKind) : null;
  });
  connection.onCompletion(async ({ textDocument, position }, token) => {
    const document = documents.get(textDocument.uri);
    return document ? [...(await completeWitness(document, position, signalOf(token)))] : [];
  });
  connection.onCodeAction(async ({ textDocument, range }, token) => {
    const document = documents.get(textDocument.uri);
    if (document === undefined) return [];
    const finders = [quickFixActions, addWitnessActions, fillGapActions];
    return (
      await Promise.all(finders.map((find) => find(document, range, signalOf(token))))
    ).flat();
  });
}

/** Checks a document on every change, and cancels checks of outdated versions. */
function publishDiagnostics(connection: Connection, documents: TextDocuments<TextDocument>): void {
  const checks = new Map<string, AbortController>();
  documents.onDidChangeContent(async ({ document }) => {
    const { uri, version } = document;
    checks.get(uri)?.abort();
    const check = new AbortController();
    checks.set(uri, check);
    try {
      const format = await formatOf(document, check.signal);
      const found = await diagnose(document.getText(), format, check.signal);
      const diagnostics = found.map((it) => toLspDiagnostic(it, document));
      if (!check.signal.aborted) await connection.sendDiagnostics({ uri, version, diagnostics });
    } catch (error) {
      if (!check.signal.aborted) throw error;
    }
  });
  documents.onDidClose(({ document: { uri } }) => {
    checks.get(uri)?.abort();
    checks.delete(uri);
    return connection.sendDiagnostics({ uri, diagnostics: [] });
  });
}

/**
 * Work that is aborted throws the signal's reason, which then becomes the request's response.
 * @throws that reason if the request was cancelled before its turn
 */
function signalOf(token: CancellationToken): AbortSignal {
  const controller = new AbortController();
  const cancel = (): void =>
    controller.abort(
      new ResponseError(LSPErrorCodes.RequestCancelled, 'the request was cancelled'),
    );
  if (token.isCancellationRequested) cancel();
  controller.signal.throwIfAborted();
  token.onCancellationRequested(cancel);
  return controller.signal;
}

type Next = (message: Message) => void | Promise<void>;

/**
 * Forwards the editor's messages between `initialize` and `shutdown`. Outside that period, the
 * protocol requires rejecting other requests and dropping all notifications except `exit`.
 */
class EditorSession {
  #state: 'new' | 'open' | 'over' = 'new';

  constructor(readonly writer: MessageWriter) {}

  async handleMessage(message: Message, next: Next): Promise<void> {
    const isRequest = Message.isRequest(message);
    if (!isRequest && !Message.isNotification(message)) return next(message);
    const { method } = message;
    // `initialize` must come first, and only once.
    const isFitting = (this.#state === 'new') === (method === 'initialize');
    if ((this.#state !== 'over' && isFitting) || method === 'exit') {
      if (method === 'initialize') this.#state = 'open';
      if (method === 'shutdown') this.#state = 'over';
      return next(message);
    }
    if (isRequest) {
      const { id, jsonrpc } = message;
      await this.writer.write({ jsonrpc, id, error: STATE_ERRORS[this.#state] } as Message);
    }
  }
}

const STATE_ERRORS = {
  new: { code: ErrorCodes.ServerNotInitialized, message: 'the first request must be "initialize"' },
  open: { code: ErrorCodes.InvalidRequest, message: 'the server is already initialized' },
  over: { code: ErrorCodes.InvalidRequest, message: 'the server is shutting down' },
} as const;

/** The polling interval in milliseconds. */
const POLL_INTERVAL_MS = 1000;

/**
 * Calls `onExit` when the editor's process exits, because another process may keep the server's
 * input open. Returns a function that stops watching.
 */
function watchEditor(id: number | null, onExit: () => void): () => void {
  if (typeof id !== 'number') return () => undefined;
  const timer = setInterval(() => {
    if (!isAlive(id)) onExit();
  }, POLL_INTERVAL_MS);
  return () => clearInterval(timer);
}

function isAlive(id: number): boolean {
  try {
    return process.kill(id, 0);
  } catch (error) {
    // The process exists but belongs to another user.
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
