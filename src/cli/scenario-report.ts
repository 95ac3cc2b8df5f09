import { writeFile } from 'node:fs/promises';
import { STDIN } from '../commands/framework/input/input.js';
import type { Responded } from '../commands/framework/respond.js';
import { couldNotRun } from '../input/code-kinds.js';
import type { CommandReport } from '../scenario/pipeline.js';
import { jsonDocument } from '../text/json.js';
import { recordedFacts } from './scenario-facts.js';

/** Tells the scenario that runs this command about its answer, whatever the command has printed. */
export async function writeReport(
  file: string,
  { answer, result, paths = [], sources, numberings }: Responded,
): Promise<void> {
  const errors = (answer.findings ?? []).flatMap((it) => ('diagnostic' in it ? it : []));
  // A student's program that cannot run is part of a grade, which is a result.
  const own = answer.outcome === 'invalid' ? errors : [];
  const cause = errors.find((it) => it.diagnostic.at && it.source !== STDIN && !it.score);
  const declared = result?.(answer);
  const files: readonly { readonly file: string }[] | undefined = Object(answer.data).files;
  const report: CommandReport = {
    facts: declared && (await recordedFacts(declared, errors, sources)),
    earlierFacts: { diagnostics: declared?.['diagnostics'], files: declared?.['files'] },
    numberings: files?.map((it) => numberings.get(it.file) ?? 0) ?? [...numberings.values()],
    failure: own.find((it) => couldNotRun(it.diagnostic.code))?.diagnostic,
    cause: cause && { source: cause.source, diagnostic: cause.diagnostic },
    inputs: paths.filter((it) => it.kind !== 'output').map((it) => it.value),
    outputs: paths.filter((it) => it.kind === 'output').map((it) => it.value),
  };
  return writeFile(file, jsonDocument(report));
}
