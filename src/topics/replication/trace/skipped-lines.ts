import { type Diagnostic, diagnosticOf } from '../../../support/input/diagnostic.js';
import { groupedCount } from '../../../support/text/count.js';
import { quote } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import { replicationCode } from '../codes.js';
import type { TraceMapping } from './event.js';
import { PartialCommands } from './partial-commands.js';

/** Maximum number of skipped event names to remember. */
const MAX_NAMES = 3;

/** Maximum number of names in one message. */
const MAX_SHOWN = 9;

/** Tracks the lines of a log that are not protocol events. */
export class SkippedLines {
  /** The number of lines whose event name is missing or unknown to the mapping. */
  count = 0;
  /** The plain-text lines that no parser matches. */
  readonly text = { count: 0, first: 0 };
  /** For each file whose last object is truncated, the line on which that object starts. */
  readonly cutOff: number[] = [];
  /** The parts of commands that were not read. */
  readonly commands = new PartialCommands();
  /** The first few distinct event names on skipped lines. */
  readonly names = new Set<string>();
  #first: { readonly line: number; readonly fields: readonly string[] } | undefined;

  add(content: unknown, name: string | undefined, line: number): void {
    this.count++;
    this.#first ??= { line, fields: Object.keys(content ?? {}) };
    if (name !== undefined && this.names.size < MAX_NAMES) this.names.add(name);
  }

  addText(line: number): void {
    this.text.count++;
    this.text.first ||= line;
  }

  /** A sentence for each kind of line that could not be read. */
  get remarks(): readonly string[] {
    const { count, first } = this.text;
    const more = count > 1 ? ` and ${groupedCount(count - 1, 'more line')}` : '';
    return [
      ...(count > 0 ? [`Skipped as plain text: line ${first}${more}.`] : []),
      ...this.cutOff.map((line) => `Skipped line ${line}, which is cut off.`),
      ...this.commands.cutRemarks,
    ];
  }

  /** The most likely reason why the log had no events. */
  whyUnchecked({ event = 'event', events = {}, parser }: TraceMapping = {}): Diagnostic {
    const { line, fields } = this.#first ?? { line: this.text.first || 1, fields: [] };
    const because = (message: string, hint: string) =>
      diagnosticOf(replicationCode('trace.unchecked'), { line, column: 1 }, message, hint);
    if (this.names.size > 0)
      return because(
        `no events were found because the mapping does not list ${listSome([...this.names])}`,
        `add your event names to "mapping.events", which lists ${listSome(Object.keys(events))}`,
      );
    if (this.count > 0)
      return because(
        `no line has the event field ${quote(event)}`,
        `set "mapping.event" to the field that names the event; this line has ${listSome(fields)}`,
      );
    if (this.text.count > 0)
      return because(
        parser ? 'the parser matches no line' : 'the log is plain text, but no parser is given',
        'use a regular expression with a named group for each field, such as ' +
          '"mapping":{"parser":"(?<server>[a-z0-9]+) (?<event>[a-z]+)"} in the header',
      );
    return because(
      'the log has no events',
      'check that your system writes its events to this file',
    );
  }
}

function listSome(names: readonly string[]): string {
  const shown = names.slice(0, MAX_SHOWN).map(quote);
  return list(names.length > MAX_SHOWN ? [...shown, 'others'] : shown) || 'nothing';
}
