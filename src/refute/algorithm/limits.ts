/**
 * How much a search has begun. It runs executions one by one, or all of them at once, state by
 * state; `unit` is what it does now.
 */
export interface SearchProgress {
  readonly executions: number;
  readonly states: number;
  readonly unit: 'executions' | 'states';
  /** One of them breaks a property; what remains is to make it simpler, and to run it again. */
  readonly isFound: boolean;
}

/**
 * What a user's code may use, and callbacks for what it does. It runs in a process of its own: it
 * can be stopped, but it is not sandboxed.
 */
export interface Limits {
  /** Milliseconds for one execution, and for loading. */
  readonly timeout: number;
  /** Mebibytes for everything that the code keeps, also outside the heap. */
  readonly memory: number;
  /** Gets what the code prints. */
  readonly log?: (text: string) => void;
  /** Is told now and then how much was begun. */
  readonly progress?: (begun: SearchProgress) => void;
  /** Stops everything; the promise is then rejected with its reason. */
  readonly signal?: AbortSignal;
}
