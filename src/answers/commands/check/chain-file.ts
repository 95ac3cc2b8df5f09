import { judgeChain } from '../../../lower-bound/chain/chain-judge.js';
import { explainFaults } from '../../../lower-bound/chain/explain-fault.js';
import {
  allFaultsAnswer,
  faultAnswer,
  firstFaultAnswer,
  provenAnswer,
} from '../../../present/chain/check-answer.js';
import { demandsFrom } from '../../options/demands.js';
import type { CheckFile } from './options.js';
import { keepResult } from './result-file.js';

/** Checks a chain, or a shard of one, while it is read. */
export const checkChain: CheckFile = async ({ name: file, input }, options, context) => {
  const { claim, shard, hints, all } = options;
  const demands = { ...demandsFrom(options), claim };
  const judgement = await judgeChain(input, demands, all);
  if (judgement.kind === 'accepted') {
    const { verdict, first } = judgement;
    await keepResult(context, options, verdict.model, verdict);
    return provenAnswer(file, { ...verdict, shard }, first);
  }
  const { model, faults, right: links, first } = judgement;
  const diagnostics = explainFaults(judgement, demands, hints);
  const [fault, diagnostic] = [faults[0], diagnostics[0]!];
  // An execution that does not fit the model is rejected; other bad data was not judged.
  const isJudged = all || fault.kind !== 'unreadable' || diagnostic.code.startsWith('execution.');
  if (model === undefined || !isJudged)
    return faultAnswer({ kind: 'invalid', file, expected: 'a chain', diagnostic });
  if (all) return allFaultsAnswer(file, judgement, diagnostics);
  await keepResult(context, options, model, diagnostic);
  const rejected = hints === 'all' && fault.kind === 'rejected' ? fault.rejected : undefined;
  return firstFaultAnswer({ file, diagnostic, model, links }, rejected, first);
};
