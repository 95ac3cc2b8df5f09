import { writeFile } from 'node:fs/promises';
import type { CommandAnswer } from '../commands/framework/declaration.js';
import { STDIN } from '../commands/framework/input.js';
import { couldNotRun } from '../input/code-kinds.js';
import type { CommandReport } from '../scenario/pipeline.js';
import { jsonDocument } from '../text/json.js';

/** Tells the scenario that runs this command about its answer, whatever the command has printed. */
export function writeReport(
  file: string,
  { answer, result, paths = [] }: CommandAnswer,
): Promise<void> {
  const errors = (answer.findings ?? []).flatMap((it) => ('diagnostic' in it ? it : []));
  // A student's program that cannot run is part of a grade, which is a result.
  const own = answer.outcome === 'invalid' ? errors : [];
  const cause = errors.find((it) => it.diagnostic.at && it.source !== STDIN && !it.score);
  const report: CommandReport = {
    facts: result?.(answer),
    failure: own.find((it) => couldNotRun(it.diagnostic.code))?.diagnostic,
    cause: cause && { source: cause.source, diagnostic: cause.diagnostic },
    inputs: paths.filter((it) => it.kind !== 'output').map((it) => it.value),
    outputs: paths.filter((it) => it.kind === 'output').map((it) => it.value),
  };
  return writeFile(file, jsonDocument(report));
}
