import type { Execution } from '../../../../kernel/model/execution.js';
import { formatExecution } from '../../../../model/notation/notation.js';
import type { Answer, Finding } from '../../../../report/answer.js';
import type { Names } from '../../../../support/text/names.js';
import type { RoundConfiguration } from '../../analyses/valence/graph.js';
import type { Valences } from '../../analyses/valence/valence.js';
import { algorithmCode } from '../../codes.js';
import { assumptionsOf } from '../../engine/runtime/side-effects.js';
import { VALENCE } from '../../json-headers.js';
import { assumptionSentences } from '../refute/assumptions.js';
import { counterexampleData, modelData, outcomeData } from '../refute/json.js';
import { modelText } from '../refute/judgement.js';
import { sideEffectWords } from '../refute/side-effects.js';
import { renderValences } from './text.js';
import { summaryOf, violationShown } from './words.js';

/**
 * The answer of `valence`.
 * @param source the algorithm, as the user named it
 * @param reproduceCommand returns the command that runs an execution
 */
export function valenceAnswer(
  valences: Valences,
  source: string,
  reproduceCommand: (execution: Execution, first?: number) => string,
  names: Names,
): Answer {
  const { algorithm, model, coin, states, bivalentInputs, proof } = valences;
  const { verdict, words } = summaryOf(valences, names);
  const shown = violationShown(valences);
  // Valences cover all executions, so they rest on the same assumptions as a proof.
  const notes = [
    ...sideEffectWords({ ...valences, kind: 'proven' }),
    ...assumptionSentences(assumptionsOf(valences.sideEffects ?? {})),
  ];
  const message = `${words} (${modelText(model)})`;
  const finding: Finding = shown
    ? { source, diagnostic: { code: algorithmCode('algorithm.refuted'), at: undefined, message } }
    : { source, verdict, conclusion: `${message}.` };
  return {
    outcome: shown ? 'fails' : 'holds',
    text: ({ style }) =>
      renderValences(valences, style, (it) => reproduceCommand(it, names.first), notes, names),
    findings: [finding],
    data: {
      ...VALENCE,
      verdict,
      algorithm,
      model: modelData(model),
      coin,
      notes,
      states: String(states),
      bivalentInputs,
      initial: valences.initial.map(configurationData),
      adversary: valences.adversary.map(configurationData),
      along: valences.along?.map(configurationData),
      proof: proof && {
        path: proof.path.map(configurationData),
        similar: proof.similar && { ...outcomeData(proof.similar), witness: proof.similar.witness },
        counterexample: counterexampleData(proof.counterexample),
      },
      again: shown && reproduceCommand(shown.execution),
    },
  };
}

function configurationData({ execution, round, valence }: RoundConfiguration): object {
  return { execution: formatExecution(execution), round, valence };
}
