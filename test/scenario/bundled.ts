import { shellHost } from '../../src/app/cli/node-host.js';
import { findFiles } from '../../src/app/cli/scenarios/find.js';
import { contextOf } from '../../src/app/program/context.js';
import { SCENARIO_GROUPS } from '../../src/scenario/groups.js';
import { planReplay } from '../../src/scenario/plan/plan.js';
import { testIo } from '../io.js';

const context = contextOf(await shellHost(testIo()));
const groups = SCENARIO_GROUPS.map(({ name }) => name);

/** The plan for all bundled scenarios, as the command makes it. */
export const BUNDLED_PLAN = planReplay(await findFiles(context, groups, {}), {});

export const BUNDLED_SCENARIOS = BUNDLED_PLAN.scenarios;
