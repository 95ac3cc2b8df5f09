import { createRequire } from 'node:module';
import type { Crash, Execution, Omission } from '../../../kernel/model/execution.js';
import type { Model, OmissionKind } from '../../../kernel/model/model.js';
import {
  type AlgorithmFailures,
  type AlgorithmModel,
  type Forgery,
  failureFields,
  failuresName,
  isByzantine,
} from '../../../model/failures/adversary.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { withFailures } from '../../../model/failures/omissions.js';
import { endOfMessage, NO_MESSAGE } from '../../../model/notation/forgery-notation.js';
import { quote } from '../../../support/text/json.js';

// biome-ignore lint/suspicious/noTsIgnore: where fast-check is installed there is nothing to expect
/** @ts-ignore Without fast-check, which is optional, the types of this module are still read. */
type Arbitrary<T> = import('fast-check').Arbitrary<T>;

/**
 * A fast-check arbitrary for the executions of a model. Requires fast-check to be installed.
 * Executions shrink towards fewer and earlier failures, fewer lost messages, and inputs of 0.
 * @param messages what a Byzantine process may send instead of its own message, written as in an
 * execution, such as `'{kind:vote,value:1}'`. Default: the input values.
 */
export function executions(
  setting: Omit<Model, 'failures'> & { readonly failures?: AlgorithmFailures | undefined },
  messages?: readonly string[],
): Arbitrary<Execution> {
  const model = {
    ...setting,
    rounds: setting.rounds ?? setting.f,
    ...failureFields(failuresName(setting)),
  } as AlgorithmModel;
  const { n, rounds, values = 2 } = model;
  const { allowed, lossOf, mostFailing } = failuresOf(model);
  const fc = loadFastCheck();
  const inputs = fc.array(fc.nat(values - 1), { minLength: n, maxLength: n });
  const betweenCorrect = lossOf(false, false);
  if (betweenCorrect)
    return fc
      .tuple(inputs, arbitraryLosses(fc, model, betweenCorrect))
      .map(([proposed, omissions]) => allowed({ inputs: proposed, crashes: [], omissions }, model));
  const faulty = fc.uniqueArray(fc.nat(n - 1), {
    maxLength: rounds === 0 ? 0 : mostFailing(model),
  });
  const texts = messages ?? Array.from({ length: values }, (_, value) => String(value));
  const invalid = texts.find((it) => typeof it !== 'string' || endOfMessage(it, 0) !== it.length);
  if (invalid !== undefined)
    throw new RangeError(
      `a message must be text such as '1' or '[0,1]', not ${quote(`${invalid}`)}`,
    );
  const failureOf = (process: number) =>
    isByzantine(model)
      ? arbitraryForgeries(fc, process, model, texts)
      : arbitraryFailures(fc, process, model);
  const failed = faulty.chain((all) => fc.tuple(...all.map(failureOf)));
  return fc.tuple(inputs, failed).map(([proposed, all]) => {
    const crashes = all.flatMap((it) => it.crashes);
    const omissions = all.flatMap((it) => it.omissions);
    return allowed(withFailures(proposed, crashes, omissions), model);
  });
}

type FastCheck = typeof import('fast-check');

function loadFastCheck(): FastCheck {
  try {
    return createRequire(import.meta.url)('fast-check');
  } catch (cause) {
    throw new Error('executions needs fast-check: npm install --save-dev fast-check', { cause });
  }
}

/** What one process does wrong. */
interface ProcessFailures {
  readonly crashes: readonly Crash[];
  readonly omissions: readonly Omission[];
}

function arbitraryFailures(
  fc: FastCheck,
  process: number,
  model: Model,
): Arbitrary<ProcessFailures> {
  const { n, rounds } = model;
  const others = Array.from({ length: n }, (_, q) => q).filter((q) => q !== process);
  const round = fc.integer({ min: 1, max: rounds });
  const isClean = failuresName(model) === 'clean-crash';
  const unreached = isClean ? fc.constantFrom<number[]>([], others) : fc.subarray(others);
  const crash = fc.record({ round, lost: unreached }).map(({ round: at, lost }) => ({
    process,
    round: at,
    reaches: others.filter((q) => !lost.includes(q)),
  }));
  const kinds = failuresOf(model).omits;
  if (kinds.length === 0) return crash.map((it) => ({ crashes: [it], omissions: [] }));
  const omission = fc.record({
    process: fc.constant(process),
    round,
    kind: fc.constantFrom(...kinds),
    peers: fc.subarray(others, { minLength: Math.min(1, others.length) }),
  });
  return fc.record({
    crashes: fc.array(crash, { maxLength: 1 }),
    omissions: fc.uniqueArray(omission, { selector: (it) => `${it.round} ${it.kind}` }),
  });
}

/** For each round and receiver, a Byzantine process sends its own message, none, or another. */
function arbitraryForgeries(
  fc: FastCheck,
  process: number,
  { n, rounds }: Model,
  texts: readonly string[],
): Arbitrary<ProcessFailures> {
  const choice = fc.constantFrom(undefined, NO_MESSAGE, ...texts);
  const perRound = fc.array(choice, { minLength: n, maxLength: n });
  return fc.array(perRound, { minLength: rounds, maxLength: rounds }).map((all) => {
    const forgeries = all.map((chosen, i): Forgery => {
      const peers = [...chosen.keys()].filter((q) => q !== process && chosen[q] !== undefined);
      const sent = peers.filter((q) => chosen[q] !== NO_MESSAGE).map((q) => [q, chosen[q]]);
      return { process, round: i + 1, kind: 'send', peers, forged: Object.fromEntries(sent) };
    });
    const changes = forgeries.filter(({ peers }) => peers.length > 0);
    // A forgery without peers only marks the process as Byzantine.
    return { crashes: [], omissions: changes.length > 0 ? changes : forgeries.slice(0, 1) };
  });
}

/** The lost messages of each round. The message from p to q has the number n·p + q. */
function arbitraryLosses(
  fc: FastCheck,
  model: Model,
  kind: OmissionKind,
): Arbitrary<readonly Omission[]> {
  const { n, rounds } = model;
  const maxLength = failuresOf(model).mostLost(model);
  const processes = [...new Array(n).keys()];
  const message = fc.nat(n * n - 1).filter((it) => it % (n + 1) !== 0);
  const perRound = fc.uniqueArray(message, { maxLength, size: 'max' }).map((it) => new Set(it));
  return fc.array(perRound, { minLength: rounds, maxLength: rounds }).map((all) =>
    all.flatMap((lost, i) =>
      processes.map((process): Omission => {
        const peers = processes.filter((q) => lost.has(n * process + q));
        return { process, round: i + 1, kind, peers };
      }),
    ),
  );
}
