import { drawFigure } from './draw/draw-figure.js';
import { DRAW_OPTIONS } from './draw/option-table.js';
import type { Declare } from './framework/declare/declaration.js';
import { type HelpExample, withExamples } from './framework/declare/examples.js';
import { pathArgument, withTable } from './framework/declare/option.js';
import { OWN_FACTS } from './framework/declare/result.js';
import { askingQuestion } from './options/problem.js';
import { WATCH } from './options/specs/watch.js';

const EXAMPLES: readonly HelpExample[] = [
  ['Draw your proof for a LaTeX document', 'draw mine.chain -o proof.tex'],
  ['Leave blanks for an assignment', 'draw -n 3 -f 1 --blank-executions 2,3 --blank-witnesses'],
  ['Draw one execution with two rounds', 'draw "0110 p0@1-p3" -r 2'],
  ['Compare two executions', 'draw "0000 p0@1-p3" "0000 p0@1:p1"'],
  ['Draw an execution of the one-round proof', 'draw "alpha_1^2" -n 4 -f 1 --messages silenced'],
  ['Draw a family of executions', 'draw "alpha_j^1" -n 4'],
  ['Make slides of the proof for any n', 'draw -n any --format beamer -o proof.tex'],
  ['Make slides of the induction for any f', 'draw -f any --format beamer -o induction.tex'],
  ['Save the first eight executions of a chain', 'draw -n 4 -f 1 --strip 0..7 -o chain.svg'],
  ['Draw the proof that Byzantine agreement needs n > 3f', 'draw -n 3 -f 1 --failures byzantine'],
  ['Draw the proof for two crashes on one page', 'draw -n 4 -f 2 -o argument.svg'],
  ['Draw the induction step for a slide', 'draw -n 4 -f 2 --detour -o slide.svg'],
  ['Draw the whole recursion', 'draw -n 4 -f 2 --levels -o levels.svg'],
  ['Animate a short chain', 'draw -n 3 -f 1 --animate -o proof.svg'],
  ['Draw one link of a long chain', 'draw -n 6 -f 4 --link 20000'],
];

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Draws space-time diagrams of one execution, several side by side, or a chain. ' +
        'For a long proof, it draws each kind of step once.',
    )
    .addArgument(
      pathArgument(
        '[what...]',
        'executions such as "0000 p0@1-p3", names such as alpha_1^2 or a ' +
          'family such as alpha_j^2 ' +
          '(with -n) or alpha_j^i (for any n), a chain in quotes, ' +
          'or a chain or proof file (- for standard input), ' +
          'perhaps followed by names that it defines, or by a link between them',
      ),
    );
  askingQuestion(withTable(baseCommand, { ...DRAW_OPTIONS, watch: WATCH })).action(
    toAction(OWN_FACTS, async (what, options) => {
      if (options.watch) {
        const { watchProofs } = await import('./proof/watch-proofs.js');
        return watchProofs(context, what);
      }
      return drawFigure(context, what, options);
    }),
  );
};
