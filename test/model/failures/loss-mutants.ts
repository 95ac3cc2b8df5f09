import fc from 'fast-check';
import type { Execution, Omission } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { stepsFrom } from '../../../src/similarity/chain/chain.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { shortest } from '../../../src/similarity/graph/survey.js';
import { runToEnd } from '../../../src/support/work.js';
import type { Claimed } from '../../arbitraries.js';

export function lossy(n: number, f: number, rounds: number): Model {
  return { n, f, rounds, failures: 'message-loss' };
}

const VALID: readonly Claimed[] = [
  ...[lossy(2, 1, 1), lossy(2, 1, 2), lossy(2, 2, 2), lossy(3, 2, 1), lossy(3, 4, 1)].map(
    (model) => ({ model, steps: [...stepsFrom(textbook(model))] }),
  ),
  ...[lossy(2, 2, 4), lossy(3, 1, 1), lossy(3, 2, 2), lossy(4, 2, 1)].map((model) => ({
    model,
    steps: runToEnd(shortest(model))!,
  })),
];

/** Chains of message loss in which one or two things were changed. */
export function lossMutants(count: number): readonly Claimed[] {
  return fc
    .sample(fc.noBias(fc.array(fc.nat(), { minLength: 24, maxLength: 24 })), count)
    .map((numbers) => {
      const below: Below = (bound) => numbers.pop()! % bound;
      const once = mutate(VALID[below(VALID.length)]!, below);
      return below(2) === 0 ? once : mutate(once, below);
    });
}

type Below = (bound: number) => number;

function mutate({ model, steps }: Claimed, below: Below): Claimed {
  const i = below(steps.length);
  const { execution, witness } = steps[i]!;
  switch (below(10)) {
    case 0:
      return { model: { ...model, f: below(model.n + 1) }, steps };
    case 1:
      return { model: { ...model, rounds: below(model.rounds + 2) }, steps };
    case 2:
      return { model, steps: steps.toSpliced(i, 1) };
    case 3:
      return { model, steps: steps.with(i, { execution, witness: below(model.n + 1) }) };
    case 4:
      return { model, steps: steps.with(i, { execution, witness: undefined }) };
    default:
      return {
        model,
        steps: steps.with(i, { execution: changed(execution, model, below), witness }),
      };
  }
}

function changed(execution: Execution, { n, rounds }: Model, below: Below): Execution {
  const { inputs, omissions = [] } = execution;
  const [process, round, k] = [below(n), 1 + below(rounds || 1), below(omissions.length || 1)];
  const fresh: Omission = {
    process,
    round,
    kind: 'network',
    peers: [(process + 1 + below(n - 1)) % n],
  };
  const old = omissions[k] ?? fresh;
  const instead = (part: Partial<Omission>) => ({
    omissions: omissions.toSpliced(k, 1, { ...old, ...part }),
  });
  const changes = [
    () => ({ inputs: inputs.with(process, 1 - inputs[process]!) }),
    () => ({ crashes: [{ process, round, reaches: fresh.peers }] }),
    () => ({ omissions: [...omissions, fresh] }),
    () => ({ omissions: omissions.toSpliced(k, 1) }),
    () => instead(fresh),
    () => instead({ round: below(rounds + 2) }),
    () => instead({ process: below(n + 1) }),
    () => instead({ kind: below(2) === 0 ? 'send' : 'receive' }),
    () => instead({ peers: [...old.peers, below(n + 1)] }),
    () => instead({ peers: old.peers.slice(1) }),
  ];
  return { ...execution, ...changes[below(changes.length)]!() };
}
