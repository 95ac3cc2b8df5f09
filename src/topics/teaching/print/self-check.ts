import type { Model } from '../../../kernel/model/model.js';
import { failuresName } from '../../../model/failures/adversary.js';
import { formatNumbered } from '../../../model/notation/notation.js';
import { hasSameMessages } from '../../../model/notation/same-execution.js';
import { problemOptions } from '../../../model/problem/question.js';
import { areOppositeEnds } from '../../../proof/requirements/backwards-proof.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import { shellWord } from '../../../support/text/shell.js';
import type { Exercise } from '../exercise.js';

/** A command line in phrases, such as an option with its value. No line break may split one. */
export type PrintedCommand = readonly string[];

/** The requirements for which `check` has no option. */
export const UNCHECKED = ['mostLinks', 'executions', 'lastMessages'] as const;

/** What an exercise's command is derived from. Undefined if the exercise prints no command. */
export function checkedRequirements({ chain }: Exercise): ChainRequirements | undefined {
  return chain && !chain.isSolvedByCheck ? chain.requirements : undefined;
}

/**
 * Returns the command with which students check an answer against the requirements of `grade`,
 * apart from those in `UNCHECKED`.
 * @param first the number of the first process in chain files
 */
export function selfCheckCommand(
  file: string,
  requirements: ChainRequirements,
  first: number,
): PrintedCommand {
  const { from, to, witnesses } = requirements;
  const model = requirements.model as Model;
  const failures = failuresName(model);
  const problem = model.problem && problemOptions({ name: undefined, stated: model.problem });
  const claim = claimToState(requirements, model);
  const links = minimumLinks(requirements, model);

  const phrases = [
    ['sameview', 'check', file],
    ['-n', model.n, '-f', model.f, '-r', model.rounds],
    failures !== 'crash' && ['--failures', failures],
    (model.values ?? 2) !== 2 && ['--values', model.values],
    problem,
    first !== 0 && ['--first', first],
    claim && ['--claim', claim],
    from && ['--from', formatNumbered(from, first)],
    to && ['--to', formatNumbered(to, first)],
    witnesses && ['--require-witnesses'],
    links > 0 && ['--min-links', links],
    ['--hints', 'few'],
  ];
  return phrases.flatMap((words) => (words ? words.map(String).map(portableWord).join(' ') : []));
}

/** Two ends settle what a chain proves, and `--claim bound` would reject them in reverse order. */
function claimToState(
  { claim = 'similar', from, to }: ChainRequirements,
  model: Model,
): ChainRequirements['claim'] {
  const isSettled = from && to && (claim === 'similar' || areOppositeEnds(model, from, to));
  return isSettled ? undefined : claim;
}

/** The command must not name a last execution that is the answer, but can require a link to it. */
function minimumLinks({ links = 0, from, lastMessages }: ChainRequirements, model: Model): number {
  const mustChange = from && lastMessages && !hasSameMessages(from, lastMessages, model.rounds);
  return Math.max(links, mustChange ? 1 : 0);
}

/** The student's shell is unknown. Double quotes suit all, unless they expand a character. */
function portableWord(word: string): string {
  return shellWord(word, /[!"$%\\`]/.test(word) ? 'posix' : 'cmd');
}

/** The number of monospace characters at `COMMAND_SIZE` that fit on a printed line. */
const MAX_LINE_LENGTH = 84;

/** The font size of a printed command in points. */
export const COMMAND_SIZE = 9;

/** Breaks a command into lines for a page. All but the last need a ` \` to continue. */
export function commandLines(command: PrintedCommand): readonly string[] {
  const lines: string[] = [];
  for (const phrase of command) {
    const joined = `${lines.at(-1)} ${phrase}`;
    if (lines.length > 0 && joined.length <= MAX_LINE_LENGTH) {
      lines[lines.length - 1] = joined;
    } else {
      lines.push(phrase);
    }
  }
  return lines;
}
