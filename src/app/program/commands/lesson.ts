import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { OPTIONAL_OUTPUT } from '../../../commands/options/specs/output.js';
import { declare as declareExplore } from './explore.js';

const EXAMPLES: readonly HelpExample[] = [
  ['Write sameview.html and open it in a browser', 'lesson'],
  ['Write a copy to share with a class', 'lesson -o lesson.html'],
];

const OPTIONS = {
  output: { ...OPTIONAL_OUTPUT, description: 'write the page to this file without opening it' },
} as const satisfies OptionTable;

/** The lesson is the page that `explore` writes when it is given nothing to explore. */
export const declare: Declare = (command, context, toAction) => {
  withTable(withExamples(command, EXAMPLES), OPTIONS)
    .description(
      'Opens an interactive lesson on why consensus needs f+1 rounds. The lesson is a single ' +
        'HTML file that works offline.',
    )
    .action(async ({ output }) => {
      const explore = command.createCommand(command.name()).exitOverride();
      declareExplore(explore, { ...context, peekStdin: undefined }, toAction);
      await explore.parseAsync(output === undefined ? [] : ['--output', output], { from: 'user' });
    });
};
