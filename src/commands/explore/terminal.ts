import type { ChainSubject } from '../../explorer/subject/subject.js';
import { afterKey } from '../../explorer/terminal/keys.js';
import { printedScreen, screenOf } from '../../explorer/terminal/screen.js';
import {
  firstState,
  linkRangeText,
  stepAround,
  stepName,
  type TerminalState,
  wholeOf,
} from '../../explorer/terminal/state.js';
import type { Answer } from '../../report/answer.js';
import { visible } from '../../support/text/escape.js';
import { quote } from '../../support/text/json.js';
import { usageError } from '../framework/command-error.js';
import { commandLine } from '../framework/command-line.js';
import type { Context } from '../framework/host/context.js';
import { type InputFile, STDIN } from '../framework/input/input.js';

/** Lets the user explore a proof until they quit. Without a terminal, it shows one screen. */
export async function exploreInTerminal(
  context: Context,
  subject: ChainSubject,
  { step, file }: { readonly step: string | undefined; readonly file: InputFile | undefined },
): Promise<Pick<Answer, 'text' | 'document'>> {
  const start = atStep(firstState(subject), step);
  if (file?.name === STDIN)
    await context.note(
      'note: only one screen is printed, because the proof came from standard input\n' +
        '  hint: choose another one with --step, or pass a file to use the keys\n',
    );
  else if (context.fullScreen) {
    const { level } = await context.fullScreen({ start, screenOf, afterKey });
    return { document: `${commandFor(stepName(level), context)}\n` };
  }
  return {
    text: ({ width, style }) =>
      printedScreen(start, width?.kind === 'plain' ? width.value : 80, style),
  };
}

/** @throws CommandError if the proof has no such step */
function atStep(state: TerminalState, step: string | undefined): TerminalState {
  if (step === undefined) return state;
  const whole = wholeOf(state.level);
  const level = stepAround(whole, step);
  if (level && stepName(level) === step) return { ...state, level };
  throw usageError(
    `there is no step ${quote(step)}`,
    level ? `these links are part of --step ${stepName(level)}` : linkRangeText(whole),
  );
}

function commandFor(step: string, { argv, shell }: Context): string {
  const words = argv.filter((it, i) => !/^--step(=|$)/.test(it) && argv[i - 1] !== '--step');
  const stepped = words.toSpliced(words.indexOf('--terminal') + 1, 0, '--step', step);
  return visible(commandLine({ argv: stepped, shell }));
}
