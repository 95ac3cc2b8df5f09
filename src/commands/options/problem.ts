import type { Command, OptionValues } from '@commander-js/extra-typings';
import { type QuestionOptions, questionIn } from '../model/question.js';

/** Combines a command's problem options into one `question`, before the command runs. */
export function askingQuestion<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
): Command<A, O & Readonly<QuestionOptions>, G> {
  command.hook('preAction', () => {
    command.setOptionValueWithSource('question', questionIn(command.opts()), 'implied');
  });
  return command as Command<A, O & Readonly<QuestionOptions>, G>;
}
