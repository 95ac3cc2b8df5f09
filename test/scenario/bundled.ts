import { findScenarios } from '../../src/app/cli/commands/scenarios/find.js';
import { shellHost } from '../../src/app/cli/node-host.js';
import { contextOf } from '../../src/app/program/context.js';
import { testIo } from '../io.js';

/** The bundled scenarios, as the command reads them. */
export const { found: BUNDLED_SCENARIOS } = await findScenarios(
  contextOf(await shellHost(testIo())),
  [],
  { timeout: 1 },
);
