import type { Rejected } from '../../../kernel/chain/verdict.js';
import type { Model } from '../../../kernel/model/model.js';
import { modelText } from '../../../model/variant.js';
import type { Chain } from '../../../similarity/chain/chain.js';
import { STRATEGIES, type Strategy } from '../../../similarity/generate/strategy.js';
import type { Similar, Stretch } from '../shard/shard.js';
import { StretchCheck } from '../shard/stretch-check.js';
import { type BlockTask, type CheckedBlock, checkBlock } from './check-block.js';

/*
 * The links of a chain are independent, so several threads can check one chain. Each task runs the
 * kernel on consecutive links: a block of a file (`read-in-blocks.ts`) or a stretch of a generated
 * chain (`split-stretch-check.ts`). The calling thread joins the results in order.
 */

/** A task that generates and checks a stretch of a chain. */
export interface StretchTask extends Stretch {
  readonly kind: 'stretch';
  readonly strategy: Strategy;
  readonly model: Model;
}

/** Tasks and their results are plain data, so they can be sent between threads. */
export type CheckTask = BlockTask | StretchTask;

export type CheckTaskResult<Task extends CheckTask> = Task extends BlockTask
  ? CheckedBlock | undefined
  : Similar | Rejected;

/** Threads that run tasks. They start with the first task. */
export interface CheckPool {
  readonly size: number;
  run<Task extends CheckTask>(task: Task): Promise<CheckTaskResult<Task>>;
  /** Stops the threads. Unfinished tasks are rejected. */
  close(): Promise<void>;
}

/** Runs tasks in the current thread. */
export class TaskRunner {
  /** Building a large chain is slow, and all stretches belong to the same one. */
  readonly #chains = new Map<string, Chain>();

  run<Task extends CheckTask>(task: Task): CheckTaskResult<Task> {
    const result = task.kind === 'block' ? checkBlock(task) : this.#checkStretch(task);
    return result as CheckTaskResult<Task>;
  }

  #checkStretch(task: StretchTask): Similar | Rejected {
    const key = `${task.strategy} ${modelText(task.model)}`;
    const chain = this.#chains.get(key) ?? STRATEGIES[task.strategy](task.model);
    this.#chains.set(key, chain);
    const check = new StretchCheck(chain, task);
    return check.advance(Number(check.left)) ?? check.known;
  }
}
