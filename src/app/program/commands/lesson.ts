import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { option } from '../../../commands/framework/declare/option.js';
import { declare as declareExplore } from './explore.js';

const EXAMPLES: readonly HelpExample[] = [
  ['Write sameview.html and open it in a browser', 'lesson'],
  ['Write a copy to share with a class', 'lesson -o lesson.html'],
];

/** The lesson is the page that `explore` writes when it is given nothing to explore. */
export const declare: Declare = (command, context, toAction) => {
  withExamples(command, EXAMPLES)
    .description(
      'Opens an interactive lesson on why consensus needs f+1 rounds. The lesson is a single ' +
        'HTML file that works offline.',
    )
    .addOption(
      option('-o, --output <file>', 'write the page to this file without opening it', {
        group: 'output',
        common: true,
        path: 'output',
      }),
    )
    .action(async ({ output }) => {
      const explore = command.createCommand(command.name()).exitOverride();
      declareExplore(explore, { ...context, peekStdin: undefined }, toAction);
      await explore.parseAsync(output === undefined ? [] : ['--output', output], { from: 'user' });
    });
};
