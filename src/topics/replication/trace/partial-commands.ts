import { groupedCount } from '../../../support/text/count.js';
import { visible } from '../../../support/text/escape.js';
import { quote, sortedJson } from '../../../support/text/json.js';
import type { LogRecord } from './line-parser.js';
import type { CommandCut } from './text-values.js';

/** The number of cut commands that are remembered. Lines about one index are close together. */
const MAX_REMEMBERED = 10_000;

const MAX_SHOWN_LENGTH = 200;

interface CommandEvent {
  readonly event?: unknown;
  readonly index?: unknown;
  readonly slot?: unknown;
  readonly value?: unknown;
}

type CutLine = Pick<LogRecord, 'line' | 'text'> & CommandCut;

/** Tracks the commands that were not compared, or only in part, so that no verdict claims more. */
export class PartialCommands {
  #firstCut: CutLine | undefined;
  /** The first line for each index and command. */
  readonly #cutLines = new Map<string, CutLine>();
  /** Two lines with the same index and command, whose text differs after the cut. */
  #differing: readonly [CutLine, CutLine] | undefined;
  readonly #withoutCommand = { count: 0, first: 0 };

  /** Whether an unquoted command may have been cut short, or an execution has no command. */
  get hasAny(): boolean {
    return this.#firstCut !== undefined || this.#withoutCommand.count > 0;
  }

  observe(event: CommandEvent, { line }: LogRecord): void {
    if (event.event === 'execute' && !('value' in event)) {
      this.#withoutCommand.count++;
      this.#withoutCommand.first ||= line;
    }
  }

  addCut({ index, slot, value }: CommandEvent, { line, text }: LogRecord, cut: CommandCut): void {
    const cutLine = { ...cut, line, text };
    this.#firstCut ??= cutLine;
    if (this.#differing || value === undefined) {
      return;
    }

    const key = sortedJson([index ?? slot, value]);
    const earlier = this.#cutLines.get(key);
    if (earlier === undefined) {
      if (this.#cutLines.size === MAX_REMEMBERED) {
        this.#cutLines.clear();
      }
      this.#cutLines.set(key, cutLine);
    } else if (earlier.longest !== cut.longest) {
      this.#differing = [earlier, cutLine];
    }
  }

  /** Says how far the cut commands were read. */
  get cutRemarks(): readonly string[] {
    if (this.#firstCut === undefined) {
      return [];
    }

    const { line, key } = this.#firstCut;
    const cutRemark =
      `The command on line ${line} was read only up to ${quote(key)}. ` +
      'If that is part of the command, quote the command.';
    return this.#differing ? [cutRemark, ...differenceRemarks(this.#differing)] : [cutRemark];
  }

  /** Says which executions had no command to compare. */
  get executionRemarks(): readonly string[] {
    const { count, first } = this.#withoutCommand;
    const more = count > 1 ? ` and ${groupedCount(count - 1, 'more line')}` : '';
    const remark = `Not checked without "value": the command executed on line ${first}${more}.`;
    return count > 0 ? [remark] : [];
  }
}

function differenceRemarks(lines: readonly [CutLine, CutLine]): readonly string[] {
  return [
    `These two commands were compared only up to ${quote(lines[0].key)}, and differ from there on:`,
    ...lines.map(({ line, text }) => `  line ${line}: ${visible(text.slice(0, MAX_SHOWN_LENGTH))}`),
  ];
}
