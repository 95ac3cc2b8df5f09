import { EXIT } from '../../../commands/framework/host/host.js';
import { readableText } from '../../../support/input/bytes.js';
import type { ProgramOutput } from '../program.js';
import type { Session } from '../session.js';
import type { SubjectCommands } from './drawing.js';

type Commands = readonly (readonly string[])[];

/** Everything that the page shows for a command line. */
export interface Evaluation extends ProgramOutput {
  /** The document's files that the command line has read. */
  readonly reads?: readonly string[];
  /** An SVG diagram. If several files were checked, `figureOf` draws one of them instead. */
  readonly figure?: string | undefined;
  /** Why there is no diagram, unless the report already says so. */
  readonly whyNoFigure?: string | undefined;
  /** The algorithm that `solve` has found, with a command line that tests it. */
  readonly algorithm?: Session | undefined;
}

/**
 * Runs a command line, and then the commands that draw its subject at most `width` pixels wide. It
 * yields the result before it is drawn, for a user who stops the drawing, and then the whole.
 */
export async function* evaluate(
  commands: Commands,
  run: (commands: Commands) => Promise<ProgramOutput>,
  subjects: SubjectCommands,
  width: number,
): AsyncGenerator<Evaluation> {
  const output = await run(withTrace(commands));
  if (output.stdout.startsWith('<svg')) {
    yield { ...output, stdout: '', figure: output.stdout };
    return;
  }
  yield output;
  if (output.fileResults) return;
  const again = output.counterexample?.again;
  const drawing = subjects.draw(commands, again, width);
  if (drawing === undefined) return;
  const drawn = await run(drawing);
  const { stdout, written: files = [] } = drawn;
  const written = Object.fromEntries(
    [...files].map(([path, bytes]) => [path, readableText(bytes)]),
  );
  // The search printed from many executions, so the counterexample runs once more on its own.
  const alone = again && output.printed ? await run(subjects.reproduce(again)) : output;
  const figure = [stdout, ...Object.values(written)].find((it) => it.startsWith('<svg'));
  const algorithm = subjects.solvedAlgorithm(commands, written);
  const whyNoFigure = figure === undefined ? whyNotDrawn(drawn, output) : undefined;
  yield { ...output, printed: alone.printed ?? '', figure, whyNoFigure, algorithm };
}

/** Returns the error of the drawing commands, unless it is that of the command line itself. */
function whyNotDrawn(drawn: ProgramOutput, output: ProgramOutput): string | undefined {
  const isKnown =
    output.exit === EXIT.invalid || (output.exit !== EXIT.holds && drawn.exit === output.exit);
  return isKnown ? undefined : drawn.error;
}

/** Draws the file that the commands check, at most `width` pixels wide. */
export async function figureOf(
  commands: Commands,
  run: (commands: Commands) => Promise<ProgramOutput>,
  subjects: SubjectCommands,
  width: number,
): Promise<Pick<Evaluation, 'figure' | 'whyNoFigure'>> {
  const drawing = subjects.draw(commands, undefined, width);
  const output = drawing && (await run(drawing));
  return output?.stdout.startsWith('<svg')
    ? { figure: output.stdout }
    : { whyNoFigure: output?.error };
}

/** Makes `refute` record the messages and states of its counterexample. */
function withTrace(commands: Commands): Commands {
  const [name, ...rest] = commands.at(-1) ?? [];
  return name === 'refute' ? commands.with(-1, [name, '--trace', ...rest]) : commands;
}
