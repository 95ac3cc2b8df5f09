import { PassThrough, type Readable, type Writable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import {
  type DataCallback,
  type Disposable,
  Message,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node';
import { once } from '../../support/collections/lazy.js';

/** The two directions of the connection to an editor. */
export interface Transport {
  readonly reader: StreamMessageReader;
  readonly writer: StreamMessageWriter;
  /** Resolves once each request that has arrived has its response. */
  answered(): Promise<void>;
}

export function transportOver(input: Readable, output: Writable): Transport {
  let received = 0;
  let unanswered = 0;
  let onAnswered = (): void => undefined;

  class Reader extends StreamMessageReader {
    override listen(callback: DataCallback): Disposable {
      return super.listen((message) => {
        received++;
        if (Message.isRequest(message)) unanswered++;
        callback(message);
      });
    }
  }

  class Writer extends StreamMessageWriter {
    override async write(message: Message): Promise<void> {
      try {
        await super.write(message);
      } finally {
        if (Message.isResponse(message) && --unanswered === 0) onAnswered();
      }
    }
  }

  async function answered(): Promise<void> {
    // The reader hands over one message in each turn of the event loop.
    for (let before = -1; before !== received; ) {
      before = received;
      await setImmediate();
      await setImmediate();
    }
    if (unanswered > 0)
      await new Promise<void>((resolve) => {
        onAnswered = resolve;
      });
  }

  // If the reader saw the end of the input, the connection would refuse to send anything more.
  const endless = input.pipe(new PassThrough(), { end: false });
  return { reader: new Reader(endless), writer: new Writer(output), answered: once(answered) };
}
