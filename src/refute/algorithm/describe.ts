import { type InspectOptions, inspect } from 'node:util';
import { visible } from '../../text/escape.js';

/** What a function of the algorithm threw; the message describes it. */
export class ThrownByAlgorithm extends Error {
  constructor(
    message: string,
    readonly frames: readonly string[] = [],
  ) {
    super(message);
  }
}

/** A function of the algorithm is asynchronous. */
export class GivesPromise extends ThrownByAlgorithm {}

/** How much is shown of a value with many parts: levels, and elements of a list. */
const [BRIEF, FULL] = [
  { depth: 1, maxArrayLength: 5 },
  { depth: 8, maxArrayLength: 200, maxStringLength: 1000 },
];

/** A value that a user's code produced, in one short line; its line breaks become spaces. */
export function describe(value: unknown): string {
  return safeSnippet(() => {
    if (value instanceof ThrownByAlgorithm) return value.message;
    return value instanceof Error ? `${value.name}: ${value.message}` : inspected(value, BRIEF);
  });
}

/** The same for data that is to be looked at, such as a state. */
export function describeFully(value: unknown): string {
  return safeSnippet(() => inspected(value, FULL), 4000);
}

/** The same on several lines, for a page on which it can be opened. */
export function describeAtLength(value: unknown): string {
  const detail = { depth: 20, maxArrayLength: 2000, maxStringLength: 10_000 };
  try {
    const text = inspected(value, { ...detail, compact: 3, breakLength: 60 });
    return text.length > 100_000 ? `${text.slice(0, 100_000)}…` : text;
  } catch {
    return describe(value);
  }
}

function inspected(value: unknown, detail: InspectOptions): string {
  return inspect(value, {
    compact: true,
    breakLength: Number.POSITIVE_INFINITY,
    maxStringLength: 80,
    customInspect: false,
    ...detail,
  });
}

const MOST_FRAMES = 10;

/** For each file that was translated: the line of its source for a place in what runs. */
export const sourceLines = new Map<string, (line: number, column: number) => number>();

/** The calls of an error's stack above the first one in the file where `here` was made. */
export function framesAbove(error: unknown, here: Error): readonly string[] {
  try {
    const ours = fileOf(framesOf(here)[0] ?? '');
    const frames = framesOf(error as Error).slice(0, MOST_FRAMES);
    const end = frames.findIndex((it) => fileOf(it) === ours);
    return frames.slice(0, end < 0 ? undefined : end).map((it) => safeSnippet(() => plain(it)));
  } catch {
    // Anything can be thrown, also null or an object whose getters throw.
    return [];
  }
}

function framesOf({ stack = '' }: Error): readonly string[] {
  return stack.match(/(?<=^ {4}at ).{1,2000}:\d+:\d+\)?$/gm) ?? [];
}

function fileOf(frame: string): string {
  return frame.replace(/^.*? \(|:\d+:\d+\)?$/g, '');
}

function plain(frame: string): string {
  const lineOf = sourceLines.get(fileOf(frame)) ?? ((line: number) => line);
  return frame
    .replace(/^(Object|Module)\./, '')
    .replace(/(\d+):(\d+)(?=\)?$)/, (_, line, column) => `${lineOf(+line, +column)}`)
    .replace(/file:\/\/(?:\/(?=[A-Z]:))?(\S+)/i, (_, path: string) => decodeURIComponent(path));
}

/** The most characters of a user's text that are shown. */
const LONGEST = 500;

/** A user's text in one short line; making it may run the user's code, and fail. */
export function safeSnippet(text: () => string, longest = LONGEST): string {
  try {
    const whole = text();
    return visible(whole.length > longest ? `${whole.slice(0, longest)}…` : whole);
  } catch {
    return 'an unprintable value';
  }
}
