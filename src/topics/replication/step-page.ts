// What the step page needs to show a replicated log.
export { logPart } from './page/log-part.js';
export { isLog } from './page/log-subject.js';
export { SlotView } from './page/slot-table.js';
