import type { Path } from '../../../kernel/model/model.js';
import { sortedJson } from '../../../support/text/json.js';
import type { TraceMapping } from './event.js';
import { type EventShapes, isEventOf, isRequest } from './fields.js';
import {
  ballotIn,
  type CommandBounds,
  type CommandCut,
  commandFieldIn,
  commandIn,
  fieldIn,
  listIn,
  reportsIn,
  scalarIn,
} from './text-values.js';

type Entries = Readonly<Record<string, unknown>>;
type Getter = (line: unknown) => unknown;

/**
 * Translates lines in a user's own log format into protocol events. A field's source says where to
 * find it in a line: a path such as `msg.term`, or a template such as `{round}.{node}`. A report is
 * an item in a promise's `accepted` list, which is the only field with nested fields.
 */
export class Mapper {
  /** Set if the last line's unquoted command may go on, as in `cmd=set x=5`. */
  cut: CommandCut | undefined;
  readonly #name: Getter;
  readonly #readers = new Map<string, (line: unknown) => Entries>();
  readonly #report: (report: unknown) => Entries;

  constructor(
    readonly mapping: TraceMapping,
    readonly shapes: EventShapes,
  ) {
    this.#name = getterOf(mapping.event ?? 'event');
    this.#report = this.#readerOf('accepted', ['slot', 'ballot', 'value']);
    for (const [kind, { fields }] of Object.entries(shapes)) {
      const mapped = Object.keys(fields).filter((it) => it !== 'note');
      this.#readers.set(kind, this.#readerOf(kind, mapped));
    }
  }

  /** The log's own name for the event in a line, or undefined if the line has no such field. */
  nameIn(line: unknown): string | undefined {
    const name = this.#name(line);
    return typeof name === 'string' || typeof name === 'number' ? String(name) : undefined;
  }

  /**
   * Maps a line with this event name to a protocol event, or returns undefined if it is not one.
   * Events listed in the mapping are checked for missing fields later.
   * @param complete adds the fields that do not come from the line
   */
  eventIn(
    line: unknown,
    name: string,
    complete = (event: Entries): Entries => event,
  ): Entries | undefined {
    const { events } = this.mapping;
    this.cut = undefined;
    const readAs = (kind: string): Entries | undefined => {
      const reader = this.#readers.get(kind);
      return reader && complete(reader(line));
    };
    if (events === undefined) return readAs(name);
    if (Object.hasOwn(events, name)) return readAs(events[name]!);
    // A mapping may omit events that already have their standard names. Unrelated lines can use
    // such a name by chance, so the shape must match too.
    if (Object.values<string>(events).includes(name)) return undefined;
    const event = readAs(name);
    return event && isEventOf(this.shapes, event) ? event : undefined;
  }

  /** Maps the path of an event field to its path in the original line. */
  originalPath(kind: string, path: Path): Path {
    return path.flatMap((key, i): Path => {
      if (typeof key === 'number') return [key];
      const source = this.#sourceOf(i === 0 ? kind : 'accepted', key);
      return (PLACEHOLDER.exec(source)?.[1] ?? source).split('.');
    });
  }

  #sourceOf(kind: string, field: string): string {
    const fields = new Map(Object.entries(this.mapping.fields ?? {}));
    return fields.get(`${kind}.${field}`) ?? fields.get(field) ?? field;
  }

  /** Builds the function that extracts these fields from a line, for one kind of event. */
  #readerOf(kind: string, fields: readonly string[]): (line: unknown) => Entries {
    const sources = [this.mapping.event ?? '', ...fields.map((it) => this.#sourceOf(kind, it))];
    // In `key=value` text, the mapped keys help to find where an unquoted command ends.
    const bounds: CommandBounds = {
      keys: new Set(sources.flatMap((source) => source.match(/\w+/g) ?? [])),
      onDoubt: (cut) => {
        this.cut ??= cut;
      },
    };
    const command: typeof fieldIn = (found, key) => commandFieldIn(found, key, bounds);
    const getters = fields.map((field) => ({
      field,
      get: getterOf(this.#sourceOf(kind, field), field === 'value' ? command : fieldIn),
    }));
    return (line) => {
      const event: Record<string, unknown> = {};
      for (const { field, get } of getters) {
        const found = field === 'event' ? kind : this.#converted(field, get(line));
        if (found !== undefined) event[field] = found;
      }
      return event;
    };
  }

  /**
   * Converts a field. Names are strings, commands may be anything, and reports have nested fields.
   */
  #converted(field: string, found: unknown): unknown {
    switch (field) {
      case 'value':
        return commandOf(this.mapping.parser ? commandIn(found) : found);
      case 'server':
      case 'candidate':
        return serverName(found);
      case 'promises':
      case 'acceptors':
      case 'voters':
        return each(listIn(found), (it) => each(serverName(it), serverName));
      case 'ballot':
        return ballotIn(found);
      case 'slots':
        return typeof found === 'number' ? [found] : each(listIn(found), scalarIn);
      case 'accepted':
        return each(reportsIn(found), (it) => this.#reportOf(it));
      default:
        return scalarIn(found);
    }
  }

  #reportOf(report: unknown): Entries {
    if (!Array.isArray(report)) return this.#report(report);
    const [slot, ballot, value] = report;
    return {
      slot: scalarIn(slot),
      ballot: ballotIn(ballot),
      value: this.#converted('value', value),
    };
  }
}

const PLACEHOLDER = /\{([^{}]*)\}/;

/** Compiles a path or a template into a getter. `lastField` reads a path's last key. */
function getterOf(source: string, lastField = fieldIn): Getter {
  const keys = source.split('.');
  const last = keys.pop()!;
  if (!PLACEHOLDER.test(source)) return (line) => lastField(keys.reduce(fieldIn, line), last);
  // Splitting leaves the literal text at even indexes, and the placeholders at odd ones.
  const parts = source
    .split(PLACEHOLDER)
    .map((part, i): Getter => (i % 2 ? getterOf(part, lastField) : () => part));
  return (line) => {
    const texts = parts.map((get) => textOf(get(line)));
    return texts.includes(undefined) ? undefined : texts.join('');
  };
}

function each(found: unknown, convert: (item: unknown) => unknown): unknown {
  return Array.isArray(found) ? found.map(convert) : found;
}

function serverName(found: unknown): unknown {
  return typeof found === 'number' ? String(found) : found;
}

/**
 * Serialises a command with its keys sorted. A command with a client and a sequence number becomes
 * a client request. One that is too deep to serialise stays as it is, so that it is rejected
 * instead of counting as omitted.
 */
function commandOf(found: unknown): unknown {
  if (found === null || isRequest(found)) return found;
  if (typeof found !== 'object' || Array.isArray(found)) return textOf(found) ?? found;
  const { client, sequence, ...command } = found as Entries;
  const request = { client: serverName(client), sequence, command: textOf(command) };
  return isRequest(request) ? request : (textOf(found) ?? found);
}

/** Serialises a value. Returns undefined if it is missing or nested too deeply to serialise. */
function textOf(found: unknown): string | undefined {
  if (found === undefined || typeof found === 'string') return found;
  return isDeeperThan(found, MAX_DEPTH) ? undefined : sortedJson(found);
}

const MAX_DEPTH = 1000;

function isDeeperThan(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((it) => isDeeperThan(it, levels - 1));
}
