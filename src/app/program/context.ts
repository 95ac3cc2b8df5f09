import { OptionRules } from '../../commands/framework/declare/option-rules.js';
import type { Context } from '../../commands/framework/host/context.js';
import type { CommandHost } from '../../commands/framework/host/host.js';
import { performOnStream } from '../../commands/framework/host/perform.js';
import { STDIN } from '../../commands/framework/input/input.js';
import { Sources } from '../../commands/framework/input/sources.js';
import { filesForCopies } from '../../commands/framework/output/keep-replaced.js';
import { type Printer, writeNote } from '../../commands/framework/output/write-answer.js';
import { excerptAt } from '../../report/excerpt.js';
import { PLAIN } from '../../report/style.js';
import { once } from '../../support/collections/lazy.js';
import { Reading } from '../../support/input/reading.js';
import { allCodes } from '../topics.js';

/** A command's context, plus the parts that only the program around the command uses. */
export interface ProgramContext extends Context {
  readonly printer: Printer;
  /** Hands over the options' rules, once the command line has been parsed. */
  readonly setOptionRules: (rules: OptionRules) => void;
  /** Set once the command line has been parsed. */
  running?: RunningCommand;
  /** How each input has been read so far, in the order in which they were opened. */
  readonly readings: readonly { readonly source: string; readonly reading: Reading }[];
}

/** What a report needs to name an error as it would name the command's verdict. */
export interface RunningCommand {
  /** For example, "recover line". */
  readonly name: string;
  /** The path among its arguments, if there is just one. */
  readonly input: string | undefined;
}

/** Returns the part of the host that commands can use. It has no output streams. */
export function contextOf(host: CommandHost, argv: readonly string[] = []): ProgramContext {
  const { stdout: _, stderr: __, ...system } = host;
  const sources = new Sources(host.files);
  const backups = once(async () => {
    const { Backups } = await import('../../commands/framework/output/backups.js');
    return new Backups(filesForCopies(host));
  });
  const printer = {
    host,
    sources,
    unbreakable: argv,
    startedAt: Date.now(),
    allCodes,
    backups,
    copiedDocuments: [],
  };
  const readings: ProgramContext['readings'][number][] = [];
  let optionRules = new OptionRules([]);

  return {
    ...system,
    argv,
    printer,
    readings,
    setOptionRules(rules) {
      optionRules = rules;
    },
    assertApplicable: (subject) => optionRules.assertApplicable(subject),
    stdin: () =>
      sources.record(
        STDIN,
        host.stdinIsTerminal ? interactiveInput(host) : performOnStream(host, host.stdin),
      ),
    reading(source) {
      const reading = new Reading(optionRules.isGiven('--strict'));
      readings.push({ source, reading });
      return reading;
    },
    addSource: (source, text) => sources.add(source, text),
    excerpt: (source, at) =>
      sources.renderWithSources(PLAIN, ({ sourceLine }) =>
        excerptAt(at, (line) => sourceLine?.(source, line)),
      ),
    note: (words) =>
      writeNote(printer, typeof words === 'string' ? words : ({ style }) => words(style)),
  };
}

async function* interactiveInput({ stdin, stderr }: CommandHost): AsyncGenerator<Uint8Array> {
  await stderr.write('Reading from the terminal. Press Ctrl-D to finish.\n');
  yield* stdin;
}
