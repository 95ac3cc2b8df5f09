import { CommandError } from '../../commands/framework/command-error.js';
import type { CommandAnswer } from '../../commands/framework/declare/declaration.js';
import type { Context } from '../../commands/framework/host/context.js';
import type { CommandHost } from '../../commands/framework/host/host.js';
import { performOnStream } from '../../commands/framework/host/perform.js';
import { STDIN } from '../../commands/framework/input/input.js';
import { Sources } from '../../commands/framework/input/sources.js';
import { wrapped, writeAnswer } from '../../commands/framework/output/write-answer.js';
import { Reading, type ReadingNote } from '../../support/input/reading.js';
import { visible } from '../../support/text/escape.js';
import { dispatch } from './dispatch.js';
import { withOwnJsonOption } from './usage/json-spellings.js';
import { upgradeArguments } from './usage/legacy-arguments.js';

/** A note on a correction made by lenient parsing, with the file that it applies to. */
export interface FileNote extends ReadingNote {
  readonly source: string;
}

export interface Responded extends CommandAnswer {
  readonly notes: readonly FileNote[];
  readonly sources: Sources;
  /** The number of the first process in each input, by its name. */
  readonly numberings: ReadonlyMap<string, number>;
}

/**
 * Runs a command line, given without the program name, and writes its answer. A `CommandError` is
 * also written and returned as an answer.
 * @throws the reason of the host's signal
 */
export async function respond(given: readonly string[], host: CommandHost): Promise<Responded> {
  const argv = withOwnJsonOption(upgradeArguments(given));
  const sources = new Sources(host.files);
  const context = contextOf(host, argv, sources);
  try {
    const all = await dispatch(argv, context, host.commands);
    const notes = context.notes();
    for (const answered of all) await writeAnswer(host, answered, notes, sources, argv);
    for (const { source, at, message } of notes)
      await context.note(`${visible(`${source}:${at.line}:${at.column}: note: ${message}`)}\n`);
    return { ...all.at(-1)!, notes, sources, numberings: context.numberings() };
  } catch (error) {
    host.signal.throwIfAborted();
    if (!(error instanceof CommandError)) throw error;
    const answered = await reportError(argv, host, error, sources);
    return { ...answered, notes: [], sources, numberings: context.numberings() };
  }
}

/** Reports an error to the user, and in the format of the requested reporter. */
export async function reportError(
  argv: readonly string[],
  host: CommandHost,
  error: CommandError,
  sources = new Sources(host.files),
): Promise<CommandAnswer> {
  const { errorAnswer } = await import('./error-answer.js');
  const answered = errorAnswer(argv, error);
  if (error.source && error.text) sources.add(error.source, error.text);
  await writeAnswer(host, answered, [], sources, argv);
  return answered;
}

/** The part of the host that commands can use. It has no output streams. */
export function contextOf(
  host: CommandHost,
  argv: readonly string[] = [],
  sources = new Sources(host.files),
): Context & { notes(): FileNote[]; numberings(): ReadonlyMap<string, number> } {
  const { stdout: _, stderr, ...system } = host;
  const readings: (readonly [string, Reading])[] = [];
  return {
    ...system,
    argv,
    stdin: () =>
      sources.record(
        STDIN,
        host.stdinIsTerminal ? interactiveInput(host) : performOnStream(host, host.stdin),
      ),
    reading(source) {
      const reading = new Reading(argv.includes('--strict'));
      reading.ellipsesAreGaps = host.ellipsesAreGaps ?? false;
      readings.push([source, reading]);
      return reading;
    },
    addSource: (source, text) => sources.add(source, text),
    async note(words) {
      const { screen } = stderr;
      const text =
        typeof words === 'string' ? words : await sources.renderWithSources(screen.style, words);
      await stderr.write(await wrapped(text, screen, argv));
    },
    notes: () => readings.flatMap(([source, it]) => it.notes.map((note) => ({ source, ...note }))),
    numberings: () => new Map(readings.map(([source, { first }]) => [source, first])),
  };
}

async function* interactiveInput({ stdin, stderr }: CommandHost): AsyncGenerator<Uint8Array> {
  await stderr.write('Reading from the terminal. Press Ctrl-D to finish.\n');
  yield* stdin;
}
