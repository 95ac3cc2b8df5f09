/* What the playground's page needs to run algorithms in workers, and to show the results. */

export type { TracedRound } from './engine/runtime/simulator/trace.js';
export type { PythonAssets } from './isolation/browser/python-assets.js';
export { downloadPython } from './isolation/browser/python-download.js';
export { WorkerSupervisor } from './isolation/browser/supervisor.js';
export { isPython } from './isolation/load/modules.js';
export { PythonRunners } from './page/python-runners.js';
export type { OfferingFrame, RunnerOffer } from './page/runner.js';
export { traceTable } from './page/trace-table.js';
