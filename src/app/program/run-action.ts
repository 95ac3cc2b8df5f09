import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import type { CommandError } from '../../commands/framework/command-error.js';
import { checkOptions } from '../../commands/framework/declare/check-options.js';
import type {
  CommandAnswer,
  OutputForm,
  Reply,
} from '../../commands/framework/declare/declaration.js';
import { ignoredOptionNotes } from '../../commands/framework/declare/ignored-options.js';
import { pathsOf } from '../../commands/framework/declare/option.js';
import type { ResultOf } from '../../commands/framework/declare/result.js';
import { checkExtension, formatIn } from '../../commands/options/output.js';
import type { Answer } from '../../report/answer.js';
import { once } from '../../support/collections/lazy.js';
import type { ProgramContext } from './context.js';

/** What a command line has to write. The attachments, such as a figure, are written first. */
export interface Answers {
  readonly main: CommandAnswer;
  readonly attachments: readonly CommandAnswer[];
  readonly onWritten?: Reply['onWritten'];
  readonly ifTooLarge?: ((error: CommandError) => CommandAnswer) | undefined;
}

/** A command that commander has parsed, and that is ready to run. */
export interface ParsedAction {
  readonly command: CommandUnknownOpts;
  /** Selects the facts that a scenario records. */
  readonly result: ResultOf;
  readonly run: () => Reply | Promise<Reply>;
}

/**
 * Runs a command, between the checks that all commands share.
 * @throws CommandError
 */
export async function runAction(context: ProgramContext, action: ParsedAction): Promise<Answers> {
  const { command, result } = action;
  const inputs = pathsOf(command).filter(({ name }) => !name.startsWith('--'));
  const input = inputs.length === 1 ? inputs[0]?.value : undefined;
  context.running = { name: nameOf(command), input };

  context.setOptionRules(await checkOptions(command, context.files));
  await checkExtension(context, command);

  const reply = await action.run();
  const attachments = attachmentsOf(reply).map((attached) => commandAnswer(command, attached));
  const main = { ...commandAnswer(command, reply), result };

  for (const note of await ignoredOptionNotes(command, [...attachments, main])) {
    await context.note(note);
  }
  const { onWritten, ifTooLarge } = reply;
  return {
    main,
    attachments,
    onWritten,
    ifTooLarge:
      ifTooLarge && ((error) => ({ ...commandAnswer(command, ifTooLarge(error)), result })),
  };
}

function attachmentsOf({ attachment }: Reply): readonly Reply[] {
  return attachment ? [...attachmentsOf(attachment), attachment] : [];
}

function commandAnswer(command: CommandUnknownOpts, reply: Reply): CommandAnswer {
  const form = reply.form ?? (command.opts() as OutputForm);
  const format = form.json ? 'json' : formatIn(command, form);
  return { command: nameOf(command), answer: withCachedDrawable(reply), form: { ...form, format } };
}

/** Both the notes on ignored options and the writer need the figure, which is slow to build. */
function withCachedDrawable(answer: Answer): Answer {
  return answer.drawable ? { ...answer, drawable: once(answer.drawable) } : answer;
}

/** Returns a name such as "recover line". */
function nameOf(command: CommandUnknownOpts): string {
  const { parent } = command;
  return parent?.parent ? `${nameOf(parent)} ${command.name()}` : command.name();
}
