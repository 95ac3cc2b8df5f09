import type { Input, TextSource } from '../../../input/input.js';
import { read } from '../../../input/reader.js';
import { TextReader } from '../../../input/text-reader.js';
import type { Model } from '../../../kernel/model/model.js';
import type { ChainReader, ChainSink, ReadResult } from './result.js';
import { ChainGrammar } from './text.js';

/**
 * Reads a chain in text, JSON or NDJSON as a stream, in constant memory. If the model is known, a
 * text may omit its header.
 */
export function readChain(chunks: TextSource, sink: ChainSink, known?: Model): Promise<ReadResult> {
  return read<ReadResult>(chunks, (input) => chainReader(input, sink, known));
}

/** The reader for an input's format. */
export async function chainReader(
  { isJson, reading }: Input,
  sink: ChainSink,
  known?: Model,
): Promise<ChainReader> {
  if (isJson) return new (await import('#chain-json')).JsonReader(sink);
  const grammar = new ChainGrammar(sink, known, reading);
  const reader = new TextReader(grammar, undefined, reading);
  return {
    limit: reader.limit,
    write: (chunk) => reader.write(chunk),
    flush: () => reader.flush(),
    end: () => reader.end(),
    get linkSyntax() {
      return grammar.linkSyntax;
    },
    skip(lines, links) {
      reader.skip(lines);
      grammar.skip(links);
    },
  };
}
