import type { Model } from '../../kernel/model/model.js';
import type { Reader } from '../../support/input/reader.js';
import type { SuppliedModel } from './model-line.js';
import type { ChainHeader, ReadResult, StepConsumer } from './step.js';

export interface StepsRequest<Consumer extends StepConsumer> {
  readonly supplied: SuppliedModel;
  /** Creates the consumer of the steps, once the header is known. */
  readonly start: (header: ChainHeader) => Consumer;
  /** The first line from which every step needs its `text`, which makes reading slower. */
  readonly textFrom?: number;
}

/** Reads a plain chain in one format, and can skip lines that were checked elsewhere. */
export interface ChainReader<Consumer> extends Reader<ReadResult> {
  /** Defined once the header is read. */
  readonly consumer: Consumer | undefined;
  /** Defined after the first execution, if each remaining line can be read on its own. */
  readonly linkSyntax: LinkSyntax | undefined;
  /** Reads the last line now, instead of waiting to see whether the next line continues it. */
  flush?(): ReadResult | undefined;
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
