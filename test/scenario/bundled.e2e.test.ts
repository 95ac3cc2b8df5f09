import { expect, test } from 'vitest';
import { findScenarios } from '../../src/cli/commands/scenarios/find.js';
import { shellHost } from '../../src/cli/node-host.js';
import { contextOf } from '../../src/commands/framework/respond.js';
import { commandsOf } from '../../src/scenario/command-line.js';
import { differences } from '../../src/scenario/differences.js';
import { pipeline } from '../cli/pipeline.js';
import { testIo } from '../io.js';

const { found: bundled } = await findScenarios(contextOf(await shellHost(testIo())), []);

test.each(bundled.map((found) => [found.name, found.scenario.title, found] as const))(
  'the bundled scenario %s passes: %s',
  async (_name, _title, { folder, scenario }) => {
    const result = await pipeline(commandsOf(scenario.run), folder);
    expect(differences({ ...result, reports: [] }, scenario.expect)).toEqual([]);
  },
);
