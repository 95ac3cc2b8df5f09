import { dirname } from 'node:path';
import type { MergeResult } from '../../lower-bound/chain/shard/merge.js';
import type { Answer } from '../../present/answer.js';
import { checkAnswer } from '../../present/chain/check-answer.js';
import type { CheckResult } from '../../present/chain/check-result.js';
import { claimOption } from '../options/claim.js';
import type { Declare } from '../question.js';
import { reporterOption } from '../reporters/report.js';
import { missingHint, missingList } from './merge/missing.js';
import { mergeFiles } from './merge/results.js';

const EXAMPLE = `
Examples:
  sameview check -n 4 -f 2 --shard 1/2 --result 1.json
  sameview check -n 4 -f 2 --shard 2/2 --result 2.json
  sameview merge 1.json 2.json
`;

export const declare: Declare = (command, context, answering) => {
  command
    .description(
      'Reads the results that "check --shard I/K --result FILE" has written for the parts of a ' +
        'chain, and says what the parts prove together. Every part must be there once and be ' +
        'complete, and must begin with the execution with which the part before ends.',
    )
    .argument('<path...>', 'results, or folders whose files *.json are results')
    .addOption(claimOption())
    .addOption(reporterOption())
    .option('--missing', 'only list the numbers of the shards that are still missing, one a line')
    .addHelpText('after', EXAMPLE)
    .action(
      answering(async (paths, { missing, ...options }) => {
        const merged = await mergeFiles(context, paths, {
          claim: options.claim,
          passesOver: missing,
        });
        if (!missing) return checkAnswer(resultOf(merged, paths));
        return { ...missingAnswer(merged, paths), form: {} };
      }),
    );
};

/** A program reads the numbers of missing shards, so anything else is an error message. */
function missingAnswer(merged: MergeResult, paths: readonly string[]): Answer {
  if (merged.kind === 'accepted') return { outcome: 'holds' };
  if (merged.kind === 'incomplete') return { outcome: 'holds', document: missingList(merged) };
  const { text, ...answer } = checkAnswer(resultOf(merged, paths));
  return { ...answer, error: text! };
}

const EMPTY_HINT = '"sameview check --shard I/K --result FILE" writes a result';

function resultOf(merged: MergeResult, paths: readonly string[]): CheckResult {
  const place = paths.length === 1 ? paths[0]! : dirname(paths[0]!);
  if (merged.kind === 'accepted') return { kind: 'accepted', file: place, verdict: merged };
  const { file = place, diagnostic } = merged;
  switch (merged.kind) {
    case 'invalid': {
      const hint = diagnostic.code === 'merge.empty' ? { hint: EMPTY_HINT } : {};
      const expected = 'the results of one chain';
      return { kind: 'invalid', file, diagnostic: { ...diagnostic, ...hint }, expected };
    }
    case 'incomplete': {
      const hint = missingHint(merged, paths);
      return { kind: 'incomplete', file, diagnostic: { ...diagnostic, hint } };
    }
    case 'rejected': {
      const { model } = merged;
      return { kind: 'rejected', file, diagnostic, model, rejected: undefined, links: 0 };
    }
  }
}
