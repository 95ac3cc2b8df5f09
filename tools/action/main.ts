// Adds the feedback that `sameview grade` wrote to a step summary: `main.ts FOLDER SUMMARY`.
import { appendFileSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { stepSummary } from './step-summary.js';

/** GitHub drops a step's whole summary if the file is larger than this. */
const MAX_SUMMARY_BYTES = 1024 * 1024;

const [folder, summaryPath] = process.argv.slice(2);
if (folder === undefined || summaryPath === undefined) {
  throw new Error('expected the feedback folder and the summary file');
}

const reports = readdirSync(folder)
  .filter((name) => name.endsWith('.md'))
  .sort()
  .map((name) => readFileSync(join(folder, name), 'utf8'));

// Earlier content may end in the middle of a line.
const usedBytes = statSync(summaryPath, { throwIfNoEntry: false })?.size ?? 0;
const separator = usedBytes > 0 ? '\n\n' : '';
const summary = stepSummary(reports, MAX_SUMMARY_BYTES - usedBytes - separator.length);

if (summary === undefined) {
  console.log('::warning::The step summary has no room left, so the feedback was left out.');
} else if (summary !== '') {
  appendFileSync(summaryPath, separator + summary);
}
