/* What the playground's worker needs to load and run algorithms. The page must not import it. */

export { serveAlgorithm } from './isolation/browser/algorithm-worker.js';
export { preparePython } from './isolation/browser/run-in-worker.js';
export { postToSupervisor } from './isolation/browser/supervisor.js';
export { workerContext } from './isolation/browser/worker-context.js';
export { serveQuestion } from './page/serve-question.js';
