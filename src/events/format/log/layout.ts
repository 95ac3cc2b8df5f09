import { addToGroup } from '../../../collections/groups.js';
import type { Position } from '../../../input/diagnostic.js';
import { positionOf } from '../../../input/encoding.js';
import { cleanLine } from '../clean-line.js';
import { timed } from '../time-limit.js';

/** The part of a text from `start` to before `end`. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** An event as a log has it: its span, its parts as they are written, and where its clock is. */
export interface WrittenEvent extends Span {
  readonly host: string;
  readonly clock: string;
  readonly text: string;
  readonly clockStart: number;
}

/** How the events of a log are written. */
export interface Layout {
  /** As in "host, clock and text on one line". */
  readonly title: string;
  /** What was assumed in choosing it. */
  readonly doubt?: string;
  /** The events in a part of a text, in their order. */
  readonly events: (whole: string, span: Span) => Iterable<WrittenEvent>;
}

/**
 * The layout whose events match a regular expression. Its groups have the names and meanings of
 * ShiViz (Beschastnikh et al., CACM 2016): `host`, `clock` and `event`. Only expressions that are
 * known to take linear time run without a time limit.
 */
export function layoutOf(parser: RegExp, title: string, isLinear = false): Layout {
  const events: Layout['events'] = (whole, span) => {
    const matches = matchesIn(parser, whole, span);
    return eventsOf(isLinear ? matches : timed(matches, span));
  };
  return { title, events };
}

function* eventsOf(matches: Iterable<RegExpExecArray>): Generator<WrittenEvent> {
  for (const match of matches) {
    const { host = '', clock = '', event = '' } = match.groups ?? {};
    const [{ length }, { index }] = [match[0], match];
    const clockStart = index + Math.max(0, match[0].lastIndexOf(clock));
    yield { host, clock, text: event, start: index, end: index + length, clockStart };
  }
}

/** All matches in a part of a text of several lines. */
export function matchesIn({ source, flags }: RegExp, whole: string, { start, end }: Span) {
  const pattern = new RegExp(source, [...new Set(`${flags}gm`)].join(''));
  pattern.lastIndex = start;
  return whole.slice(0, end).matchAll(pattern);
}

/** The text of a log, and where its places are in the file. */
export interface LogText {
  readonly text: string;
  readonly inFile: (at: Position) => Position;
}

/**
 * A log without what containers have added. The lines of one event may have those of another
 * container between them, so with `isSorted` the lines of each container come together.
 */
export function withoutPrefixes(whole: string, isSorted: boolean): LogText {
  const sources = new Map<string | undefined, { text: string; line: number; offset: number }[]>();
  for (const [i, written] of whole.split('\n').entries()) {
    const { text, source, offset } = cleanLine(written);
    addToGroup(sources, isSorted ? source : undefined, { text, line: i + 1, offset });
  }
  // An empty line keeps an event from reaching into the next container.
  const lines = [...sources.values()].flatMap((own) => [...own, { ...own.at(-1)!, text: '' }]);
  return {
    text: lines.map(({ text }) => text).join('\n'),
    inFile: ({ line, column }) => {
      const found = lines[line - 1]!;
      return { line: found.line, column: column + found.offset };
    },
  };
}

/** The place of an offset in the text of a log. */
export function placeIn(whole: string, offset: number): Position {
  return positionOf(whole, offset, { line: 1, column: 1 });
}
