import { findScenarios } from '../../src/app/cli/commands/scenarios/find.js';
import { expandPaths } from '../../src/app/cli/commands/scenarios/paths.js';
import { shellHost } from '../../src/app/cli/node-host.js';
import { contextOf } from '../../src/app/program/context.js';
import { testIo } from '../io.js';

const context = contextOf(await shellHost(testIo()));
const options = { timeout: 1 };

/** The bundled scenarios, as the command reads them. */
export const { found: BUNDLED_SCENARIOS } = await findScenarios(
  context,
  await expandPaths(context, [], options),
  options,
);
