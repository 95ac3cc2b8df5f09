import { jsonLines } from './json-lines.js';
import { type Layout, layoutOf } from './layout.js';
import { statesOfTlc } from './tlc.js';

/** What a clock looks like, by the brackets around it. */
const CLOCKS = [
  String.raw`"?#?\{[^{}\n]*\}"?`,
  String.raw`\[[^[\]\n]*\]`,
  String.raw`<<[^<>\n]*>>`,
  String.raw`\((?:[^()\n]|\([^()\n]*\))*\)`,
];

/** The same with the name of a type before them, and numbers with little or nothing around them. */
const LOOSE_CLOCKS = [
  ...CLOCKS.map((clock) => String.raw`[%\w.=]{0,40}${clock}`),
  String.raw`(?:\w{1,40}=)?<[\d, ]+>`,
  String.raw`\d{1,15}(?:, ?\d{1,15}){1,200}`,
];

const BLANKS = String.raw`[ \t]+`;

/** A time of day, perhaps with a date before it and the level of a logger behind it. */
const TIME =
  String.raw`\[?(?:\d{1,4}[-/.]\d\d?[-/.]\d{1,4}[T ]|[A-Z][a-z]{2} {1,2}\d\d? )?` +
  String.raw`\d\d?:\d\d:\d\d(?:[.,]\d{1,9})?(?:Z| ?[+-]\d\d:?\d\d| UTC)?\]?${BLANKS}` +
  String.raw`(?:\[?(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|debug|info)\]?:?${BLANKS})?`;

export const TEXT_ABOVE = 'the text on one line, host and clock on the next';
export const TEXT_BELOW = 'host and clock on one line, the text on the next';

/**
 * The layouts that logs with vector clocks have in practice: those of ShiViz, GoVector, Akka, TLC,
 * and of exercises in Erlang.
 */
export const LAYOUTS: readonly Layout[] = [
  ...CLOCKS.flatMap((it) => layoutsWith(it)),
  jsonLines,
  statesOfTlc,
];

/** The same as people print them. More of what is no event looks like these. */
export const LOOSE_LAYOUTS = LOOSE_CLOCKS.flatMap((it) => layoutsWith(it, `(?:${TIME})?`));

/** No expression takes more than linear time for a line. */
function layoutsWith(clock: string, time = ''): readonly Layout[] {
  const [host, text] = [String.raw`${time}(?<host>(?!->)\S+)`, String.raw`(?<event>\S.*)`];
  const named = `${time}(?<clock>${clock})`;
  const before = `(?:${clock}${BLANKS}->${BLANKS})?`;
  const path = String.raw`.*\[[^\s[\]]*/(?<host>[^\s[\]/]+)\]`;
  const written: readonly (readonly [title: string, source: string])[] = [
    [TEXT_ABOVE, String.raw`(?<event>.*)\n${host}${BLANKS}${named}[ \t]*`],
    [TEXT_BELOW, String.raw`(?:\d+${BLANKS})?${host}${BLANKS}${named}[ \t]*\n(?<event>.*)`],
    ['host, clock and text on one line', host + BLANKS + named + BLANKS + text],
    [
      'text, host and clock on one line',
      String.raw`(?<event>.*\S)${BLANKS}${host}${BLANKS}${before}${named}[ \t]*`,
    ],
    [
      'clock, host and text on one line',
      String.raw`(?:\w+:${BLANKS})?${named}${BLANKS}${host}${BLANKS}${text}`,
    ],
    [
      'a path that ends in the host, clock and text on one line',
      path + BLANKS + named + BLANKS + text,
    ],
  ];
  return written.map(([title, source]) => layoutOf(new RegExp(`^${source}$`), title, true));
}
