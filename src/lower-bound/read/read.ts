import type { Input, TextSource } from '../../input/input.js';
import { read } from '../../input/reader.js';
import { TextReader } from '../../input/text-reader.js';
import type { ChainReader, ParsedChain } from './chain-reader.js';
import type { ChainSink, SuppliedModel } from './result.js';
import { ChainGrammar } from './text.js';

/**
 * Passes the steps of a plain chain in text, JSON or NDJSON to a sink, in constant memory. For a
 * text with statements, which `lookAhead` detects, the sink only gets the model.
 */
export function parseChain(
  chunks: TextSource,
  sink: ChainSink,
  known?: SuppliedModel,
  hasStatements = false,
): Promise<ParsedChain> {
  return read<ParsedChain>(chunks, (input) => chainReader(input, sink, known, hasStatements));
}

/** The reader for an input's format. */
export async function chainReader(
  { isJson, reading }: Input,
  sink: ChainSink,
  known?: SuppliedModel,
  hasStatements = false,
): Promise<ChainReader> {
  if (isJson) return new (await import('#chain-json')).JsonReader(sink);
  const grammar = new ChainGrammar(sink, known, reading, hasStatements);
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
