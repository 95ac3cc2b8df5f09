// What the step page needs to draw a run and its recovery.
export { stageDiagram, withoutCrashes } from './report/rollback-diagram.js';
export { withNames } from './report/row-names.js';
