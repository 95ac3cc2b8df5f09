import { Argument } from '@commander-js/extra-typings';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { NO_RESULT } from '../../../commands/framework/declare/result.js';
import { shardSchema } from '../../../proof/check/shard/schema.js';
import { proofSchema } from '../../../proof/lemmas/format/schema.js';
import { chainSchema } from '../../../proof/read/json/schema.js';
import { scenarioSchema } from '../../../scenario/scenario.js';
import { jsonDocument } from '../../../support/text/json.js';
import {
  refutationSchema,
  runResultSchema,
} from '../../../topics/algorithms/report/refute/refutation-schema.js';
import { valenceSchema } from '../../../topics/algorithms/report/valence/schema.js';
import { replicationSchema } from '../../../topics/replication/story/story-schema.js';
import { replicationTraceSchema } from '../../../topics/replication/trace/schema.js';
import { runSchema } from '../../../topics/rollback-recovery/format/schema.js';
import { assignmentSchema } from '../../../topics/teaching/tasks/assignment-schema.js';

const SCHEMAS = {
  chain: chainSchema,
  proof: proofSchema,
  run: runSchema,
  replication: replicationSchema,
  'replication-trace': replicationTraceSchema,
  scenario: scenarioSchema,
  assignment: assignmentSchema,
  shard: shardSchema,
  refutation: refutationSchema,
  'run-result': runResultSchema,
  valence: valenceSchema,
} as const;

const HELP = `
Formats:
  chain              a chain of executions
  proof              a proof made of lemmas
  run                a rollback-recovery run
  replication        a replication story
  replication-trace  one line of a Raft log or Paxos trace
  assignment         an assignment for "worksheet" and "grade"
  scenario           a command line and its expected result
  shard              the result of checking one shard of a chain
  refutation         the JSON output of "refute"
  run-result         the JSON output of "run"
  valence            the JSON output of "valence"

The last three schemas allow unknown fields, because later releases may add some.`;

const EXAMPLES: readonly HelpExample[] = [
  ['Print the schema for chains', 'schema chain'],
  ['Print the schema for assignments', 'schema assignment'],
];

export const declare: Declare = (command, _, toAction) => {
  withExamples(command, EXAMPLES)
    .description('Prints the JSON Schema (2020-12) of a file format.')
    .addArgument(
      new Argument('<format>', 'the format to describe').choices(
        Object.keys(SCHEMAS) as readonly (keyof typeof SCHEMAS)[],
      ),
    )
    .addHelpText('after', HELP)
    .action(
      toAction(NO_RESULT, (format) => ({
        outcome: 'holds',
        document: jsonDocument(SCHEMAS[format]),
      })),
    );
};
