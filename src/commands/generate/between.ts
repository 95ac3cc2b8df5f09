import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { briefExecution } from '../../model/notation/notation.js';
import { describeModel } from '../../model/variant.js';
import type { Content } from '../../report/answer.js';
import { length } from '../../similarity/chain/derivation.js';
import { type Connection, Connector } from '../../similarity/connect/connector.js';
import { isConstructive } from '../../similarity/connect/critical-round.js';
import { explainNoChain } from '../../similarity/connect/explain.js';
import { hasMoreWitnesses } from '../../similarity/link/deadline-witness.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import { groupedCount } from '../../support/text/count.js';
import { chainText } from '../chain/chain-text.js';
import { CommandError, usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import { modelOf, type OrByzantine } from '../model/model-of.js';
import { withRequiredProblem } from '../model/question.js';
import { parseEndpoint } from '../options/execution.js';
import { formatOf } from '../options/output.js';
import { FORMATS, type GenerateOptions } from './options.js';

/**
 * The output of `generate --between`.
 * @param strategy the strategy that the user chose, if any
 */
export async function betweenText(
  context: Context,
  { failures, ...others }: OrByzantine<GenerateOptions>,
  strategy: GenerateOptions['strategy'] | undefined,
): Promise<Content> {
  if (failures === 'lying') throw usageError('--between does not support Byzantine failures');
  const options = { ...others, failures };
  const format = formatOf(FORMATS, options);
  if (format === 'coq' || format === 'proof' || format === 'proof-json')
    throw usageError(`--between cannot write the format ${format}`, 'use chain, json or ndjson');
  const model = withRequiredProblem(modelOf(options), options);
  if (strategy === 'short')
    throw usageError('--between cannot be used with --strategy short', 'use textbook or shortest');
  const { first = 0 } = options;
  const ends = endsIn(options.between!, model, first);
  const connection = await connect(context, model, ends, strategy);
  if (connection.kind === 'connected') return chainText(connection.chain, { ...options, format });
  const names = {
    ends: [briefExecution(ends[0], first), briefExecution(ends[1], first)],
    first,
  } as const;
  throw new CommandError({ at: undefined, ...explainNoChain(connection, model, names) });
}

type Ends = readonly [from: Execution, to: Execution];

function endsIn(texts: readonly string[], model: Model, first: number): Ends {
  if (texts.length !== 2)
    throw usageError(
      `--between takes two executions, but got ${texts.length}`,
      'quote an execution that contains spaces, as in --between "011 p0@1" 011',
    );
  const [from, to] = texts.map((text) => parseEndpoint(text, '--between', first, model)!);
  return [from!, to!];
}

/** Prefers a shortest chain, and uses the construction if the search reaches its limit. */
async function connect(
  context: Context,
  model: Model,
  ends: Ends,
  strategy: 'textbook' | 'shortest' | undefined,
): Promise<Connection> {
  const connector = new Connector(model);
  const constructed = connector.construct(...ends);
  if (constructed.kind === 'separate') return constructed;
  const isSearchable = isConstructive(model) || !hasMoreWitnesses(model);
  const mayConstruct = constructed.kind === 'connected' && strategy !== 'shortest';
  if (strategy !== 'textbook' && isSearchable) {
    const found = await perform(context, { doing: 'searching' }, connector.search(...ends));
    if (found.kind !== 'undecided' || constructed.kind === 'undecided') return found;
  }
  if (!mayConstruct) throw outOfReach(model, isSearchable, strategy);
  const links = groupedCount(length(constructed.chain.derivation), 'link');
  await context.note(
    `note: the textbook's construction gives ${links}, which may not be the shortest chain\n`,
  );
  return constructed;
}

function outOfReach(
  model: Model,
  isSearchable: boolean,
  strategy: string | undefined,
): CommandError {
  if (!isSearchable)
    return usageError(
      '--between does not search the links that uniform agreement and deadlines add',
      'leave out the problem; that chain is valid for every problem, but may be longer',
    );
  const [code, reason] =
    strategy === 'textbook'
      ? ([
          'chain.strategy',
          "the textbook's construction does not apply to these executions",
        ] as const)
      : (['chain.too-large', 'too many executions to search for a shortest chain'] as const);
  const message = `${reason} for ${describeModel(model)}`;
  return new CommandError(diagnosticOf(code, undefined, message, 'remove --strategy'));
}
