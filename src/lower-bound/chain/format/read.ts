import type { TextSource } from '../../../input/input.js';
import { read } from '../../../input/reader.js';
import { TextReader } from '../../../input/text-reader.js';
import type { Model } from '../../../kernel/model/model.js';
import type { ChainSink, ReadResult } from './result.js';
import { ChainGrammar } from './text.js';

/**
 * Reads a chain, as text, JSON or NDJSON, from bytes as they arrive. The memory does not grow with
 * the chain. With a known model, a text may lack its first lines.
 */
export function readChain(chunks: TextSource, sink: ChainSink, known?: Model): Promise<ReadResult> {
  return read<ReadResult>(chunks, async ({ isJson, reading }) =>
    isJson
      ? new (await import('./json.js')).JsonReader(sink)
      : new TextReader(new ChainGrammar(sink, known, reading), undefined, reading),
  );
}
