import { CHECK_RESULT } from './check/result.js';
import type { Declare } from './framework/declare/declaration.js';
import { type HelpExample, withExamples } from './framework/declare/examples.js';
import { pathArgument, withTable } from './framework/declare/option.js';
import { askingQuestion } from './options/problem.js';
import { VERIFY_OPTIONS } from './verify/option-table.js';
import { verifyProofs } from './verify/verify-proofs.js';

const HELP = `
To grade, give -n and -f, because otherwise each file chooses its own model.
Unlike "check", it has no option that accepts a sketch, an unfinished chain or too few rounds.
Comments such as "# expect" never change the verdict. Use "sameview scenarios" to replay them.
In a folder, a proof is found by its extension or by its header. Hidden folders and node_modules
are skipped, unless you name them.
--format json is the same as --json.
`;

const EXAMPLES: readonly HelpExample[] = [
  ['Require the whole bound for one size', 'verify mine.chain -n 3 -f 1'],
  ['Verify every proof in a folder, for several sizes', 'verify ./proofs -n 3..8 -f 1'],
  ['Verify a chain from a pipe', 'generate -n 4 -f 2 | sameview verify - -n 4 -f 2'],
];

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Succeeds only if each path holds a proof, and each proof is a finished proof of the whole ' +
        'lower bound. It reads files and reports errors as "check" does.',
    )
    .addArgument(pathArgument('[path...]', 'files, folders, or - for standard input'));
  askingQuestion(withTable(baseCommand, VERIFY_OPTIONS))
    .addHelpText('after', HELP)
    .action(toAction(CHECK_RESULT, (paths, options) => verifyProofs(context, paths, options)));
};
