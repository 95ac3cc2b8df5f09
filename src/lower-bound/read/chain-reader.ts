import type { Reader } from '../../input/reader.js';
import type { Model } from '../../kernel/model/model.js';
import type { ReadResult } from './result.js';
import type { StatementText } from './statement-reader.js';

/** The steps of a plain chain have gone to the sink, but statements have yet to. */
export type ParsedChain = ReadResult | StatementText;

/** A reader that can skip lines which were checked elsewhere. */
export interface ChainReader extends Reader<ParsedChain> {
  /** Defined once the header is read, if each remaining line can be read on its own. */
  readonly linkSyntax: LinkSyntax | undefined;
  /** Reads the last line now, instead of waiting to see whether the next line continues it. */
  flush?(): ParsedChain | undefined;
  /** Counts whole lines, and the links in them, that are not passed to `write`. */
  skip(lines: number, links: number): void;
}

/** The context needed to parse a line from the middle of a chain. */
export interface LinkSyntax {
  readonly model: Model;
  readonly isJson: boolean;
  /** The number of the first process in the text. */
  readonly first: number;
}
