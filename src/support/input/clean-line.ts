import { jsonIn } from '../text/json.js';

/** A line of a log as the program wrote it. */
export interface CleanLine {
  readonly text: string;
  /** The container or pod named in the line's prefix. */
  readonly source: string | undefined;
  /** The number of characters stripped before `text`. Add this to get the original column. */
  readonly offset: number;
}

/**
 * Strips what terminals and containers add to a line: colour codes, `docker compose` and `kubectl`
 * prefixes, `--timestamps`, and Docker's JSON wrapper. A program may print `name | ` itself, so
 * readers try the unmodified line first.
 */
export function cleanLine(line: string): CleanLine {
  const inner = inDockerFile(line);
  const plain = (inner ?? line).replace(COLOUR, '');
  const { 0: prefix, 1: container, 2: pod } = PREFIX.exec(plain)!;
  return {
    text: plain.slice(prefix.length),
    source: container ?? pod,
    offset: inner === undefined ? withColours(line, prefix.length) : DOCKER_FILE.length,
  };
}

const COLOUR = /\u001b(?:\[[0-9;:?]{0,40}[A-Za-z]|\(B)/g;

const SOURCE = String.raw`(\w[\w.@-]*) +\|(?: |$)|\[pod/([^\s/]+)/[^\s\]]+\](?: |$)`;

/** Docker's timestamps have nanosecond precision. Any other timestamp comes from the program. */
const TIME =
  String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d` +
  String.raw`(?:\S+ std(?:out|err) F|\.\d{9}(?:Z|[+-]\d\d:\d\d))(?: |$)`;

const PREFIX = new RegExp(`^(?:${SOURCE})?(?:${TIME})?`);

const DOCKER_FILE = '{"log":"';

function inDockerFile(line: string): string | undefined {
  if (!line.startsWith(DOCKER_FILE)) return undefined;
  const { log, stream } = (jsonIn(line) ?? {}) as { log?: unknown; stream?: unknown };
  if (typeof log !== 'string' || stream === undefined) return undefined;
  return log.trimEnd().replaceAll('\n', ' ');
}

/** Maps an offset in a line without colour codes to the offset in the original line. */
function withColours(line: string, place: number): number {
  let offset = place;
  if (line.includes('\u001b'))
    for (const { 0: code, index } of line.matchAll(COLOUR))
      if (index <= offset) offset += code.length;
  return offset;
}
