import type { Input, TextSource } from '../../../input/input.js';
import { read } from '../../../input/reader.js';
import { TextReader } from '../../../input/text-reader.js';
import type { ChainReader, ChainSink, ReadResult, SuppliedModel } from './result.js';
import { ChainGrammar } from './text.js';

/** Passes the steps of a chain in text, JSON or NDJSON to a sink, in constant memory. */
export function parseChain(
  chunks: TextSource,
  sink: ChainSink,
  known?: SuppliedModel,
): Promise<ReadResult> {
  return read<ReadResult>(chunks, (input) => chainReader(input, sink, known));
}

/** The reader for an input's format. */
export async function chainReader(
  { isJson, reading }: Input,
  sink: ChainSink,
  known?: SuppliedModel,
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
