import { Argument } from '@commander-js/extra-typings';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { NO_RESULT } from '../../../commands/framework/declare/result.js';
import { shardSchema } from '../../../proof/check/shard/schema.js';
import { proofSchema } from '../../../proof/lemmas/format/schema.js';
import { chainSchema } from '../../../proof/read/json/schema.js';
import { scenarioSchema } from '../../../scenario/format/scenario.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { jsonDocument } from '../../../support/text/json.js';
import { type SchemaEntry, TOPICS } from '../../topics.js';

const TOPIC_SCHEMAS = TOPICS.flatMap(({ schemas }) => schemas);

const SCHEMAS: readonly SchemaEntry[] = [
  { name: 'chain', summary: 'a chain of executions', load: async () => chainSchema },
  { name: 'proof', summary: 'a proof made of lemmas', load: async () => proofSchema },
  ...TOPIC_SCHEMAS.filter(({ isOutput }) => !isOutput),
  {
    name: 'scenario',
    summary: 'a command line and its expected result',
    load: async () => scenarioSchema,
  },
  {
    name: 'shard',
    summary: 'the result of checking one shard of a chain',
    load: async () => shardSchema,
  },
  ...TOPIC_SCHEMAS.filter(({ isOutput }) => isOutput),
];

const NAMES = SCHEMAS.map(({ name }) => name);

/** The argument's choices have "scenario" one place earlier than the list of formats has it. */
const CHOICES = NAMES.filter((name) => name !== 'scenario').toSpliced(
  NAMES.indexOf('scenario') - 1,
  0,
  'scenario',
);

const HELP = `
Formats:
${SCHEMAS.map(({ name, summary }) => `  ${name.padEnd(17)}  ${summary}`).join('\n')}

The last three schemas allow unknown fields, because later releases may add some.`;

const EXAMPLES: readonly HelpExample[] = [
  ['Print the schema for chains', 'schema chain'],
  ['Print the schema for assignments', 'schema assignment'],
];

export const declare: Declare = (command, _, toAction) => {
  withExamples(command, EXAMPLES)
    .description('Prints the JSON Schema (2020-12) of a file format.')
    .addArgument(new Argument('<format>', 'the format to describe').choices(CHOICES))
    .addHelpText('after', HELP)
    .action(
      toAction(NO_RESULT, async (format) => ({
        outcome: 'holds',
        document: jsonDocument(await itemAt(SCHEMAS, NAMES.indexOf(format)).load()),
      })),
    );
};
