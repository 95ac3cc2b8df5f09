import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { briefExecution } from '../../model/notation/notation.js';
import { describeModel } from '../../model/variant.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { type Connection, Connector } from '../../similarity/connect/connector.js';
import { isConstructive } from '../../similarity/connect/critical-round.js';
import { explainNoChain } from '../../similarity/connect/explain.js';
import type { Strategy } from '../../similarity/generate/strategy.js';
import { hasMoreWitnesses } from '../../similarity/link/deadline-witness.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import type { Work } from '../../support/work.js';
import { CommandError, usageError } from '../framework/command-error.js';
import { parseArgument, parseEndpoint } from '../options/execution.js';

/**
 * A chain between two executions, for `generate --between`.
 * @throws CommandError if there is none, or if that cannot be decided
 */
export function* betweenChain(
  model: Model,
  given: readonly (string | Execution)[],
  {
    strategy,
    first = 0,
  }: { readonly strategy?: Strategy | 'shortest' | undefined; readonly first?: number | undefined },
): Work<{ readonly chain: Chain; readonly isShortest: boolean }> {
  if (strategy === 'short')
    throw usageError('--between cannot be used with --strategy short', 'use textbook or shortest');
  const { connection, isShortest } = yield* connect(model, endsIn(given, model, first), strategy);
  if (connection.kind === 'connected') return { chain: connection.chain, isShortest };
  const [from, to] = given.map((it) => {
    const { execution, name } = parseArgument(it, '--between', model, first);
    return briefExecution(execution, first) + (name === undefined ? '' : ` (${name})`);
  });
  const names = { ends: [from!, to!], first } as const;
  throw new CommandError({ at: undefined, ...explainNoChain(connection, model, names) });
}

type Ends = readonly [from: Execution, to: Execution];

function endsIn(texts: readonly (string | Execution)[], model: Model, first: number): Ends {
  if (texts.length !== 2)
    throw usageError(
      `--between takes two executions, but got ${texts.length}`,
      'quote an execution that contains spaces, as in --between "011 p0@1" 011',
    );
  const [from, to] = texts.map((text) => parseEndpoint(text, '--between', first, model)!);
  return [from!, to!];
}

/** Prefers a shortest chain, and uses the construction if the search reaches its limit. */
function* connect(
  model: Model,
  ends: Ends,
  strategy: 'textbook' | 'shortest' | undefined,
): Work<{ readonly connection: Connection; readonly isShortest: boolean }> {
  const connector = new Connector(model);
  const constructed = connector.construct(...ends);
  if (constructed.kind === 'separate') return { connection: constructed, isShortest: false };
  const isSearchable = isConstructive(model) || !hasMoreWitnesses(model);
  const mayConstruct = constructed.kind === 'connected' && strategy !== 'shortest';
  if (strategy !== 'textbook' && isSearchable) {
    const found = yield* connector.search(...ends);
    if (found.kind !== 'undecided' || constructed.kind === 'undecided')
      return { connection: found, isShortest: true };
  }
  if (!mayConstruct) throw outOfReach(model, isSearchable, strategy);
  return { connection: constructed, isShortest: false };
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
