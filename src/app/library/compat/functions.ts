import type { ProcessComparison } from '../../../kernel/chain/process-comparison.js';
import * as similarities from '../../../kernel/chain/similarity.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { ProofChecker } from '../../../kernel/proof/checker.js';
import type { Proof } from '../../../kernel/proof/proof.js';
import type { ProofAccepted } from '../../../kernel/proof/verdict.js';
import { parseShardResult, type ReadShardResult } from '../../../proof/check/shard/read.js';
import * as expanding from '../../../proof/lemmas/expand.js';
import * as proofs from '../../../proof/lemmas/format/read.js';
import type { ProofResult } from '../../../proof/lemmas/format/result.js';
import type { Chain } from '../../../similarity/chain/chain.js';
import type { TextSource } from '../../../support/input/input.js';
import { assertCall } from '../../../support/input/wrong-call.js';
import { repeat, runToEnd, type Work } from '../../../support/work.js';
import type { Algorithm } from '../../../topics/algorithms/algorithm/algorithm.js';
import type { Limits } from '../../../topics/algorithms/algorithm/limits.js';
import type { Refutation } from '../../../topics/algorithms/analyses/plan/refutation.js';
import type { Method, Request } from '../../../topics/algorithms/analyses/plan/request.js';
import * as refuting from '../../../topics/algorithms/analyses/refute.js';
import type { Replay, ReplaySetting } from '../../../topics/algorithms/analyses/replay.js';
import type { Recorder } from '../../../topics/algorithms/engine/runtime/recorder.js';
import type * as loading from '../../../topics/algorithms/isolation/load/load.js';
import type { Instance } from '../../../topics/replication/protocol/instance.js';
import * as replaying from '../../../topics/replication/protocol/run-recorder.js';
import * as stepping from '../../../topics/replication/protocol/step.js';
import * as contests from '../../../topics/replication/search/backoff.js';
import * as duels from '../../../topics/replication/search/duel.js';
import * as exploring from '../../../topics/replication/search/explore.js';
import * as schedules from '../../../topics/replication/search/schedule.js';
import * as leading from '../../../topics/replication/search/stable-leader.js';
import { parseStory, type StoryResult } from '../../../topics/replication/story/parse-story.js';
import { playStory } from '../../../topics/replication/story/play-story.js';
import * as stories from '../../../topics/replication/story/read-story.js';
import type { Story } from '../../../topics/replication/story/story.js';
import * as traces from '../../../topics/replication/trace/check.js';
import type { TraceHeader } from '../../../topics/replication/trace/event.js';
import * as comparing from '../../../topics/rollback-recovery/compare.js';
import * as rollbacks from '../../../topics/rollback-recovery/rollback-graph.js';
import * as workloads from '../../../topics/rollback-recovery/workload.js';

/*
 * Functions whose signatures have changed since the first release. The root exports the old
 * signatures, and each subject's entry point the current ones.
 */

/** Looks for an execution in which `algorithm` breaks consensus. See {@link refuting.refute}. */
export function refute(
  algorithm: Algorithm,
  request: LegacyRequest,
  recorder?: Recorder,
): Refutation {
  return refuting.refute(algorithm, upgradeRequest(request), recorder);
}

/** The proof was called the chain, and properties belonged to the method. */
type LegacyMethod = (
  | Exclude<Method, { kind: 'proof' }>
  | { readonly kind: 'proof' | 'chain'; readonly samples?: number }
) &
  Pick<Request, 'properties'>;

type LegacyRequest = Omit<Request, 'method'> & { readonly method?: LegacyMethod };

export type {
  /** @deprecated Use Method from sameview/refute. */ LegacyMethod as Method,
  /** @deprecated Use Request from sameview/refute. */ LegacyRequest as Request,
};

function upgradeRequest({ method, ...request }: LegacyRequest): Request {
  if (method === undefined) return request;
  const { properties = request.properties, ...rest } = method;
  const upgraded = rest.kind === 'chain' ? { ...rest, kind: 'proof' as const } : rest;
  return { ...request, properties, method: upgraded as Method };
}

/** `progress` was told how many executions were begun. */
type LegacyLimits = Omit<Limits, 'progress'> & { readonly progress?: (runs: number) => void };

export type { /** @deprecated Use Limits from sameview/refute. */ LegacyLimits as Limits };

function upgradeLimits({ progress, ...limits }: LegacyLimits): Limits {
  return progress ? { ...limits, progress: ({ executions }) => progress(executions) } : limits;
}

/** @deprecated Moved to sameview/refute. */
export async function refuteIsolated(
  reference: string,
  directory: string,
  request: LegacyRequest,
  limits: LegacyLimits,
): Promise<Refutation> {
  const { refuteIsolated: judge } = await import('../../../topics/algorithms/isolation/isolate.js');
  return judge(reference, directory, upgradeRequest(request), upgradeLimits(limits));
}

/** @deprecated Moved to sameview/refute. */
export async function replayIsolated(
  reference: string,
  directory: string,
  setting: ReplaySetting & { readonly execution: Execution },
  limits: LegacyLimits,
): Promise<Replay> {
  const { replayIsolated: run } = await import('../../../topics/algorithms/isolation/isolate.js');
  return run(reference, directory, setting, upgradeLimits(limits));
}

/** @deprecated Moved to sameview/refute. */
export const loadAlgorithm: typeof loading.loadAlgorithm = async (...args) =>
  (await import('../../../topics/algorithms/isolation/load/load.js')).loadAlgorithm(...args);

/** Says which processes can tell two executions apart. See {@link similarities.similarity}. */
export function similarity(...args: Parameters<typeof similarities.similarity>) {
  const found = similarities.similarity(...args);
  if (found.kind === 'invalid') return found;
  const standings = found.standings.map(
    (it): LegacyStanding => ({ ...it, parting: it.difference }),
  );
  return { ...found, standings };
}

interface LegacyStanding extends ProcessComparison {
  /** @deprecated Use `difference`. */
  readonly parting: ProcessComparison['difference'];
}

export type {
  /** @deprecated Use ProcessComparison from sameview/kernel. */ LegacyStanding as Standing,
};

/** @deprecated Moved to sameview/chain, for a proof that was accepted. */
export function expand(proof: Proof<number>, accepted: Model | ProofAccepted): Chain {
  if ('kind' in accepted) return expanding.expand(proof, accepted);
  const checker = new ProofChecker(proof, accepted);
  const verdict = runToEnd(
    repeat(
      () => checker.advance(),
      () => 0,
    ),
  );
  if (verdict.kind !== 'accepted') throw new Error('the proof does not hold in this model');
  return expanding.expand(proof, verdict);
}

/** @deprecated Moved to sameview/chain, where it takes a stream. */
export function readProof(bytes: TextSource): Promise<ProofResult> {
  return proofs.readProof(bytes);
}

/** @deprecated Use readShardResult from sameview/chain. */
export function readResult(bytes: Uint8Array, _tool: string): ReadShardResult {
  return parseShardResult(bytes);
}

/** @deprecated Pass a stream, as in `readStory([bytes])`. */
export function readStory(bytes: Uint8Array): StoryResult;
/** Reads a story. */
export function readStory(chunks: TextSource): Promise<StoryResult>;
export function readStory(input: TextSource): StoryResult | Promise<StoryResult> {
  return input instanceof Uint8Array ? parseStory(input) : stories.readStory(input);
}

/** @deprecated Use playStory. */
export function tell(story: Story) {
  const { events, impossible, ...outcome } = playStory(story);
  const scenes = events.map(({ step: event, ...it }) =>
    it.kind === 'action' ? { ...it, event, after: withHappened(it.transition) } : { ...it, event },
  );
  return {
    ...outcome,
    scenes,
    impossible: impossible && { ...impossible, event: impossible.step },
  };
}

/** @deprecated Use StoryOutcome from sameview/replication. */
export type Told = ReturnType<typeof tell>;

/**
 * Checks a trace of Multi-Paxos against the rules while it arrives. Without `header`, the first
 * line is the header. A function in its place was told how many events were read.
 */
export function checkTrace(
  chunks: TextSource,
  header?: TraceHeader | ((events: number) => Promise<void>),
): Promise<traces.TraceVerdict> {
  return traces.checkTrace(chunks, typeof header === 'function' ? undefined : header);
}

type Pause = (done: number) => Promise<void>;

/** Does all the work, and pauses now and then. */
async function runWithPauses<T>(work: Work<T>, pause?: Pause): Promise<T> {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
    await pause?.(value);
  }
}

type LegacyExploreOptions = exploring.ExploreOptions & {
  /** Is awaited now and then, with the number of states so far. */
  readonly pause?: (states: number) => Promise<void>;
};

export type {
  /** @deprecated Use ExploreOptions from sameview/replication. */
  LegacyExploreOptions as ExploreOptions,
};

/** @deprecated Moved to sameview/replication, as a generator; `places` are `localStates`. */
export async function explore(instance: Instance, options: LegacyExploreOptions) {
  assertCall('explore', instance?.cluster);
  const exploration = await runWithPauses(exploring.explore(instance, options), options.pause);
  return { ...exploration, places: exploration.localStates };
}

/** @deprecated Moved to sameview/replication, as a generator. */
export const stableLeader = (instance: Instance, options: LegacyExploreOptions) =>
  runWithPauses(leading.stableLeader(instance, options), options.pause);

/** @deprecated Moved to sameview/replication, as a generator. */
export const duel = (...args: Parameters<typeof duels.duel>) => runToEnd(duels.duel(...args));

/** @deprecated Moved to sameview/recovery, as a generator. */
export async function compare(options: comparing.ComparisonOptions, pause?: () => Promise<void>) {
  assertCall('compare', options?.policies);
  return runWithPauses(comparing.compare(options), pause);
}

/** @deprecated Use ContestOptions from sameview/replication. */
export type BackoffOptions = Omit<contests.ContestOptions, 'backOff'> & {
  readonly patience: contests.BackOff;
};

/** @deprecated Moved to sameview/replication, where `patience` is `backOff`. */
export const contest = ({ patience, ...options }: BackoffOptions) =>
  contests.contest({ ...options, backOff: patience });

function withHappened<T extends { readonly events: unknown }>(it: T) {
  return { ...it, happened: it.events as T['events'] };
}

/** @deprecated Moved to sameview/replication, where `happened` is `events`. */
export function step(...args: Parameters<typeof stepping.step>) {
  assertCall('step', Array.isArray(args[1]));
  return withHappened(stepping.step(...args));
}

/** @deprecated Moved to sameview/replication, where `happened` is `events`. */
export const randomSchedule = (schedule: schedules.Schedule) =>
  withHappened(schedules.randomSchedule(schedule));

/** @deprecated Moved to sameview/replication, where `happened` is `events`. */
export function replayActions(...args: Parameters<typeof replaying.replay>) {
  const { steps, run } = replaying.replay(...args);
  return { steps: steps.map(withHappened), run };
}

/** @deprecated Moved to sameview/recovery, where `targets` are `items`. */
export function rollbackGraph(pattern: Parameters<typeof rollbacks.rollbackGraph>[0]) {
  const graph = rollbacks.rollbackGraph(pattern);
  return { ...graph, targets: graph.items };
}

/** @deprecated Moved to sameview/recovery, where `actions` are `events`. */
export function workload(options: workloads.WorkloadOptions) {
  const made = workloads.workload(options);
  return { ...made, actions: made.events };
}

/** @deprecated The log's layout is now detected automatically. */
export const DEFAULT_PARSER = /(?<event>.*)\n(?<host>\S*) (?<clock>\{.*\})/;

type LegacyExploration = Awaited<ReturnType<typeof explore>>;
type LegacyScheduled = ReturnType<typeof randomSchedule>;
type LegacyStep = ReturnType<typeof step>;
type LegacyWorkload = ReturnType<typeof workload>;

export type {
  /** @deprecated Use Exploration from sameview/replication. */ LegacyExploration as Exploration,
  /** @deprecated Use Scheduled from sameview/replication. */ LegacyScheduled as Scheduled,
  /** @deprecated Use ServerStep from sameview/replication. */ LegacyStep as ServerStep,
  /** @deprecated Use Workload from sameview/recovery. */ LegacyWorkload as Workload,
};
