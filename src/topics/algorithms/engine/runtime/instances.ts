/*
 * A verdict is about the plain run: each process has its own instance of the program and its own
 * real state, which is never copied, and each receiver gets its own copy of a message.
 *
 * It is much faster to let all processes share one instance. `Instances` makes a simulator in one
 * of three modes, and discards any work during which that mode turned out to be unsound.
 */

import type { Work } from '../../../../support/work.js';
import type { NotComparableFault, Unjudged } from '../../algorithm/fault.js';
import { catchFault } from '../../algorithm/fault.js';
import type { RunSetting } from '../../algorithm/setting.js';
import { adapted } from './guarded.js';
import type { ExternalCode } from './language.js';
import { languageOf } from './language.js';
import { attemptToLoad, instancesOf } from './module-state/instances.js';
import { varyingVariable } from './module-state/varying-variable.js';
import { WatchedModule } from './module-state/watched-module.js';
import { wrappedProgram } from './plain-program.js';
import type { SideEffects } from './side-effects.js';
import { Simulator } from './simulator/simulator.js';

/**
 * - `watched`: all processes share one instance, which is watched for changes.
 * - `separate`: each process has its own instance, so every run is plain.
 * - `shared`: the processes share data that changes, because nothing can keep them apart.
 */
export type InstanceMode = 'watched' | 'separate' | 'shared';

/** A mode, and what earlier modes have revealed about the algorithm. */
export interface InstanceChoice {
  readonly mode: InstanceMode;
  readonly known: SideEffects;
}

/** Everything that was computed in this mode is void. */
export type Discarded = { readonly kind: 'discarded'; readonly mode: InstanceMode } & (
  | { readonly cause: 'changed'; readonly variable: string; readonly canSwap: boolean }
  | { readonly cause: 'differs'; readonly fault: NotComparableFault }
  | { readonly cause: 'unavailable' }
);

/** The instances of one algorithm's program. Call `close` when the work is done. */
export class Instances {
  #mode: InstanceMode = 'watched';
  #module: WatchedModule | undefined;

  constructor(
    readonly given: Simulator,
    readonly setting: RunSetting,
  ) {}

  /** Whether the code may be able to tell a proxy from the object that it stands for. */
  get mayNoticeProxies(): boolean {
    return this.#module?.snapshot?.mayNoticeProxies ?? false;
  }

  /**
   * A simulator whose `effects` describe how far its results can be trusted. Using the same mode
   * again gives each process its own copy of the data that has changed.
   * @throws AlgorithmFaultError if the algorithm is not deterministic
   */
  open({ mode, known }: InstanceChoice): Simulator | Discarded {
    const { algorithm, model, recorder } = this.given;
    const { code } = languageOf(algorithm);
    const isRetry = mode === this.#mode;
    this.#mode = mode;
    if (code.kind === 'external') return this.#external(code, known);
    if (!isRetry) this.#module?.abandon();
    if (!isRetry) this.#module = undefined;
    if (mode === 'shared')
      return new Simulator(algorithm, model, recorder, { ...known, isShared: true });
    this.#module ??= WatchedModule.of(this.given, this.setting, mode);
    const stale = this.#module?.staleVariable();
    if (stale) return { kind: 'discarded', mode, cause: 'changed', ...stale };
    return this.#module?.simulator(known) ?? { kind: 'discarded', mode, cause: 'unavailable' };
  }

  /** Runs work that calls the algorithm. Its result counts only if the mode was sound meanwhile. */
  *runChecked<T extends { readonly kind: string }>(work: Work<T>): Work<T | Unjudged | Discarded> {
    let result: T | Unjudged;
    try {
      result = yield* catchFault(work);
    } catch (error) {
      // Once a variable has changed, every step throws, which can end the work in any way.
      const discarded = this.#changed();
      if (discarded) return discarded;
      throw error;
    }
    return this.#changed() ?? this.#differing(result) ?? result;
  }

  /** A variable that gets a new value in each instance. */
  varyingVariable(): string | undefined {
    const { code } = languageOf(this.given.algorithm);
    if (code.kind === 'external') return code.plain?.varyingVariable?.();
    const fresh = instancesOf(this.given.algorithm, this.setting);
    return fresh && attemptToLoad(fresh) && varyingVariable(fresh);
  }

  close(): void {
    this.#module?.close();
    this.#module = undefined;
  }

  #changed(): Discarded | undefined {
    const change = this.#module?.takeChange();
    return change && { kind: 'discarded', mode: this.#mode, cause: 'changed', ...change };
  }

  #differing(result: { readonly kind: string }): Discarded | undefined {
    const fault = result.kind === 'faulty' ? (result as Unjudged).fault : undefined;
    if (fault?.code !== 'algorithm.not-comparable' || !fault.needsPlainRuns) return undefined;
    this.close();
    return { kind: 'discarded', mode: this.#mode, cause: 'differs', fault };
  }

  #external(code: ExternalCode, known: SideEffects): Simulator {
    const { algorithm, model, recorder } = this.given;
    const plain = code.plain && wrappedProgram(code.plain, (it) => adapted(it, this.setting));
    const effects = code.prepare(this.setting);
    if (this.#mode === 'watched') return new Simulator(algorithm, model, recorder, effects, plain);
    // A loader's plain algorithm can be searched like any other, because it replays its states.
    const views = effects.program && ({ program: 'views' } as const);
    const all = { ...effects, ...views, ...known, replays: true };
    const variantsOnly = plain && { ...plain, algorithm: () => undefined };
    return new Simulator(plain?.algorithm() ?? algorithm, model, recorder, all, variantsOnly);
  }
}
