import type { Readable, Writable } from 'node:stream';
import {
  type CancellationToken,
  CodeActionKind,
  createConnection,
  type InitializeParams,
  type InitializeResult,
  TextDocumentSyncKind,
  TextDocuments,
} from 'vscode-languageserver';
import {
  createProtocolConnection,
  ErrorCodes,
  Message,
  type MessageWriter,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { diagnose, formatOf, marked } from './diagnose.js';
import { hover } from './hover.js';
import { completeWitness, repairLink } from './witness-edits.js';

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
 * Answers an editor in the Language Server Protocol until it says goodbye or goes away. Tells
 * whether it has said goodbye in good order.
 */
export function serve(input: Readable, output: Writable): Promise<boolean> {
  let unwatch = (): void => undefined;
  const over = new Promise<boolean>((resolve) => {
    const end = (): void => resolve(watchDog.shutdownReceived);
    const watchDog = {
      shutdownReceived: false,
      initialize: ({ processId }: InitializeParams) => {
        unwatch = watchEditor(processId, end);
      },
      exit: end,
    };
    const connection = createConnection((logger) => {
      const [reader, writer] = [new StreamMessageReader(input), new StreamMessageWriter(output)];
      const messageStrategy = new EditorSession(writer);
      return createProtocolConnection(reader, writer, logger, { messageStrategy });
    }, watchDog);
    input.on('end', end).on('close', end);
    connection.onInitialize(() => CAPABILITIES);
    const documents = new TextDocuments(TextDocument);
    answerQuestions(connection, documents);
    tellDiagnostics(connection, documents);
    documents.listen(connection);
    connection.listen();
  });
  return over.finally(() => unwatch());
}

type Connection = ReturnType<typeof createConnection>;

function answerQuestions(connection: Connection, documents: TextDocuments<TextDocument>): void {
  connection.onHover(({ textDocument, position }, token) => {
    const document = documents.get(textDocument.uri);
    return document ? hover(document, position, signalOf(token)) : null;
  });
  connection.onCompletion(({ textDocument, position }) => {
    const document = documents.get(textDocument.uri);
    return document ? [...completeWitness(document, position)] : [];
  });
  connection.onCodeAction(({ textDocument, range }) => {
    const document = documents.get(textDocument.uri);
    return document ? [...repairLink(document, range)] : [];
  });
}

/** Checks a document at every change, and stops a check whose text has changed since. */
function tellDiagnostics(connection: Connection, documents: TextDocuments<TextDocument>): void {
  const checks = new Map<string, AbortController>();
  documents.onDidChangeContent(async ({ document }) => {
    const { uri, version } = document;
    checks.get(uri)?.abort();
    const check = new AbortController();
    checks.set(uri, check);
    try {
      const found = await diagnose(document.getText(), formatOf(document), check.signal);
      const diagnostics = found.map((it) => marked(it, document));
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

function signalOf(token: CancellationToken): AbortSignal {
  const controller = new AbortController();
  token.onCancellationRequested(() => controller.abort());
  return controller.signal;
}

type Next = (message: Message) => void | Promise<void>;

/**
 * Hands on what an editor says between `initialize` and `shutdown`. As the protocol demands, all
 * other requests are refused, and of the notifications only `exit` counts then.
 */
class EditorSession {
  #state: 'new' | 'open' | 'over' = 'new';

  constructor(readonly writer: MessageWriter) {}

  async handleMessage(message: Message, next: Next): Promise<void> {
    const isRequest = Message.isRequest(message);
    if (!isRequest && !Message.isNotification(message)) return next(message);
    const { method } = message;
    const isFitting = (this.#state === 'new') === (method === 'initialize');
    if ((this.#state !== 'over' && isFitting) || method === 'exit') {
      if (method === 'initialize') this.#state = 'open';
      if (method === 'shutdown') this.#state = 'over';
      return next(message);
    }
    if (isRequest) {
      const { id, jsonrpc } = message;
      await this.writer.write({ jsonrpc, id, error: REFUSALS[this.#state] } as Message);
    }
  }
}

const REFUSALS = {
  new: { code: ErrorCodes.ServerNotInitialized, message: 'the first request is "initialize"' },
  open: { code: ErrorCodes.InvalidRequest, message: 'the server is initialized already' },
  over: { code: ErrorCodes.InvalidRequest, message: 'the server was asked to shut down' },
} as const;

/** Milliseconds between two looks. */
const INTERVAL = 1000;

/**
 * Calls `gone` once the editor's process has ended: another process may hold the server's input
 * open. Gives a function that stops the watch.
 */
function watchEditor(id: number | null, gone: () => void): () => void {
  if (typeof id !== 'number') return () => undefined;
  const timer = setInterval(() => {
    if (!isAlive(id)) gone();
  }, INTERVAL);
  return () => clearInterval(timer);
}

function isAlive(id: number): boolean {
  try {
    return process.kill(id, 0);
  } catch (error) {
    // It belongs to another user.
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
