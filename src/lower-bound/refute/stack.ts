import { safeSnippet } from './safe-snippet.js';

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
    .replace(/file:\/\/(\S+)/, (_, path: string) => decodeURIComponent(path));
}
