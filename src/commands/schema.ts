import { Argument } from '@commander-js/extra-typings';
import { runSchema } from '../events/format/schema.js';
import { assignmentSchema } from '../exercises/grading/assignment-schema.js';
import { chainSchema } from '../lower-bound/chain/format/schema.js';
import { shardSchema } from '../lower-bound/chain/shard/schema.js';
import { proofSchema } from '../lower-bound/proof/format/schema.js';
import { replicationSchema } from '../replication/story/story-schema.js';
import { replicationTraceSchema } from '../replication/trace/schema.js';
import { refutationSchema, runResultSchema } from '../report/refute/refutation-schema.js';
import { scenarioSchema } from '../scenario/scenario.js';
import { jsonDocument } from '../text/json.js';
import type { Declare } from './framework/question.js';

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
} as const;

const HELP = `
Formats:
  chain              a chain of executions
  proof              a proof in lemmas
  run                the events of a run
  replication        a story of state machine replication
  replication-trace  a line of a log of state machine replication
  assignment         what students are to hand in, for grade
  scenario           a command line and what is expected of it
  shard              the result of checking a part of a chain
  refutation         what refute finds out about an algorithm
  run-result         what an algorithm does in one execution

Example:
  sameview schema chain
`;

export const declare: Declare = (command, _, answering) => {
  command
    .description('Prints the JSON Schema (2020-12) of a format.')
    .addArgument(
      new Argument('<format>', 'which format').choices(
        Object.keys(SCHEMAS) as readonly (keyof typeof SCHEMAS)[],
      ),
    )
    .addHelpText('after', HELP)
    .action(answering((format) => ({ outcome: 'holds', document: jsonDocument(SCHEMAS[format]) })));
};
