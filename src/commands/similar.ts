import type { ProcessComparison } from '../kernel/chain/process-comparison.js';
import { similarity } from '../kernel/chain/similarity.js';
import type { Execution } from '../kernel/model/execution.js';
import type { Model } from '../kernel/model/model.js';
import { statedProblem } from '../model/problem/question.js';
import { writtenModel } from '../model/variant.js';
import type { Answer } from '../report/answer.js';
import { connectionText, renderComparisons, similarityText } from '../report/chain/similarity.js';
import { isConstructive, separation } from '../similarity/connect/critical-round.js';
import { bisect } from '../support/collections/bisect.js';
import { count } from '../support/text/count.js';
import { visible } from '../support/text/escape.js';
import { CommandError } from './framework/command-error.js';
import type { Declare } from './framework/declare/declaration.js';
import { type HelpExample, withExamples } from './framework/declare/examples.js';
import { type ResultOf, reportFields } from './framework/declare/result.js';
import { type QuestionOptions, withRequiredProblem } from './model/question.js';
import { type ExecutionArgument, modelFor, parseArguments } from './options/execution.js';
import { type ExecutionModelOptions, inferredModel } from './options/inferred-model.js';
import { withExecutionModel } from './options/model.js';
import { firstOption } from './options/naming.js';
import { jsonOption } from './options/output.js';
import { withQuestion } from './options/problem.js';

const HELP = `
Without -f, the smallest model that contains both executions is used.
For crash failures with n ≥ f+2, it also says whether a chain connects them (≈).
Without -f, it gives the smallest f for which one does.
Exit code: 0 if the executions are similar (~), 1 if not.
`;

const EXAMPLES: readonly HelpExample[] = [
  ['Find the processes that do not notice a crash', "similar '0000' '0000 p0@1-p3'"],
  ['Compare two executions of the textbook chain', "similar 'alpha^1' 'alpha_1^1' -n 4"],
  ['Compare a send omission with a receive omission', "similar '0000 p0!1-p3' '0000 p3?1-p0'"],
];

const REPORTED = reportFields('similar', 'model', 'witnesses');

/** A recording has `connected` for its model even if f was assumed, as it had in version 1.4. */
const RESULT: ResultOf = (answer) => ({ ...REPORTED(answer), ...answer.facts?.() });

export const declare: Declare = (command, _, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Compares two executions. Shows which processes have the same view in both, which are ' +
        'faulty, and where the other views first differ.',
    )
    .argument(
      '<execution>',
      'inputs and failures, such as "0000 p0@1-p3" (p0 crashes in round 1, reaching all but p3)',
    )
    .argument('<execution>', 'the execution to compare it with');
  withQuestion(withExecutionModel(baseCommand))
    .addOption(firstOption())
    .addOption(jsonOption())
    .addHelpText('after', HELP)
    .action(toAction(RESULT, (first, second, options) => similar([first, second], options)));
};

/** Longer executions are abbreviated instead of being quoted as typed. */
const MAX_QUOTED_LENGTH = 320;

interface SimilarOptions extends ExecutionModelOptions, QuestionOptions {
  readonly first?: number | undefined;
}

const SOURCES = ['the first execution', 'the second execution'] as const;

function similar(texts: readonly string[], given: SimilarOptions): Answer {
  const read = parseArguments(texts, SOURCES, { ...given, rounds: given.rounds ?? given.faulty });
  const [one, other] = read as [ExecutionArgument, ExecutionArgument];
  const first = one.execution;
  const second = other.execution;
  const options = { ...given, ...inferredModel([first, second], given) };
  const model = withRequiredProblem(modelFor(one, options), options);
  const { n } = modelFor(other, options);
  if (n !== model.n) throw sizeMismatchError(model.n, n, SOURCES[1]);
  const result = similarity(model, first, second);
  if (result.kind === 'invalid') throw new Error(`an execution was accepted: ${result.fault.code}`);
  const { witnesses, standings: processes } = result;
  const notations = read.map((it) => it.notation);
  const typed = notations.join('').length <= MAX_QUOTED_LENGTH ? notations.map(visible) : undefined;
  const problem = statedProblem(given.question);
  const asked = { ...model, ...(problem && { problem }) };
  const isSimilar = witnesses.length > 0;
  const isDecidable = isConstructive(model);
  const reason = isDecidable ? separation(model, first, second) : undefined;
  // An inferred f is only the smallest possible one, so "no chain" would answer another question.
  const isOpen = reason !== undefined && given.faulty === undefined;
  const connection = isOpen
    ? connectionWithMoreCrashes(model, first, second)
    : connectionText(model, reason, options.first);
  const closure = isDecidable && !isSimilar ? `\n${connection}` : '';
  return {
    outcome: isSimilar ? 'holds' : 'fails',
    text: ({ style }) =>
      `${similarityText(asked, result, style, options.first, [first, second])}${closure}\n\n` +
      renderComparisons(first, second, processes, style, options.first, typed),
    facts: () => (isDecidable ? { connected: reason === undefined } : {}),
    data: {
      similar: isSimilar,
      ...(isDecidable && !isOpen && { connected: reason === undefined }),
      model: writtenModel(model),
      witnesses,
      processes: processes.map(withLegacyFields),
    },
  };
}

/** Names the smallest f that connects two executions. A larger f only adds executions. */
function connectionWithMoreCrashes(model: Model, from: Execution, to: Execution): string {
  const connects = (f: number): boolean => separation({ ...model, f }, from, to) === undefined;
  const f = bisect(model.f + 1, model.n - 1, connects);
  return f <= model.n - 2
    ? connectionText({ ...model, f }, undefined)
    : 'Use -f to ask whether a chain of links connects them (≈).';
}

/** `difference` was called `parting` in the first release. */
function withLegacyFields(comparison: ProcessComparison): object {
  const { difference, witness, ...rest } = comparison;
  return { ...rest, difference, parting: difference, witness };
}

function sizeMismatchError(first: number, second: number, source: string): CommandError {
  const message = `this execution has ${count(second, 'process')}, but the first has ${first}`;
  const at = { line: 1, column: 1 };
  return new CommandError({ code: 'execution.inputs-length', at, message }, source);
}
