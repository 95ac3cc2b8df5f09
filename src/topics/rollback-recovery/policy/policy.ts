/** The actions available to a policy. */
export interface Host {
  readonly processes: number;
  /** Takes a checkpoint now. It is `forced` if the timer did not trigger it. */
  checkpoint(process: number, forced: boolean): void;
  /** Sends a control message, in FIFO order with application messages. */
  control(from: number, to: number): void;
}

/**
 * Decides when processes take checkpoints. A policy sees all events in chronological order, but
 * each decision may use only what that process knows.
 */
export interface Policy {
  /** Called when the process's checkpoint timer fires. */
  timer(process: number): void;
  /** Called before the process sends a message. The policy stores any piggybacked data itself. */
  send(process: number, message: number): void;
  /** The process is about to receive the message. */
  receive(process: number, message: number): void;
  /** The process has received a control message. */
  control(process: number): void;
}
