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
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { diagnose, marked } from './diagnose.js';
import { formatOf } from './edited-format.js';
import { EditorSession, watchEditor } from './editor-session.js';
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
