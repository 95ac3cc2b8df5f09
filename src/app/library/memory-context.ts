import { usageError } from '../../commands/framework/command-error.js';
import type { OptionRules } from '../../commands/framework/declare/option-rules.js';
import type { Context } from '../../commands/framework/host/context.js';
import { MemoryFiles } from '../../commands/framework/host/memory-files.js';
import { performOnStream } from '../../commands/framework/host/perform.js';
import { Reading, type ReadingNote } from '../../support/input/reading.js';
import type { CommandInput } from './given-proof.js';

interface MemoryContext extends Context {
  /** The corrections and guesses that were made while reading. */
  readonly notes: () => readonly ReadingNote[];
}

const ignore = async (): Promise<void> => undefined;

/** What a command sees of a program: one text, and neither files nor a terminal. */
export function memoryContext(
  { text, isBare }: CommandInput,
  settings: object,
  optionRules: OptionRules,
): MemoryContext {
  const isStrict = ('strict' in settings ? settings.strict : undefined) ?? false;
  if (typeof isStrict !== 'boolean') throw usageError('strict must be true or false');
  const readings: (readonly [source: string, reading: Reading])[] = [];
  const context: MemoryContext = {
    files: new MemoryFiles([]),
    signal: new AbortController().signal,
    // A long check pauses now and then, so that a page or a server stays responsive.
    progress: () => ({ at: () => new Promise((resume) => setTimeout(resume)), end: ignore }),
    holdInterrupts: () => ignore,
    pageAssets: () => Promise.reject(new Error('the library writes no pages')),
    argv: [],
    assertApplicable: (subject) => optionRules.assertApplicable(subject),
    stdin: () => performOnStream(context, text),
    stdinIsTerminal: false,
    stdinIsArgument: true,
    reading(source) {
      const reading = new Reading(isStrict);
      reading.expectsHeader = !isBare;
      readings.push([source, reading]);
      return reading;
    },
    addSource: ignore,
    excerpt: async () => undefined,
    note: ignore,
    notes: () => readings.flatMap(([source, { notes }]) => notes.map((it) => ({ source, ...it }))),
  };
  return context;
}
