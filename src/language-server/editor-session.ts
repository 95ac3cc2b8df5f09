import { ErrorCodes, Message, type MessageWriter } from 'vscode-languageserver/node';

type Next = (message: Message) => void | Promise<void>;

/**
 * Hands on what an editor says between `initialize` and `shutdown`. As the protocol demands, all
 * other requests are refused, and of the notifications only `exit` counts then.
 */
export class EditorSession {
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
export function watchEditor(id: number | null, gone: () => void): () => void {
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
