import { fault, type TraceFault } from './rule.js';

/**
 * What a trace of either protocol has shown of a server's crashes and of its state machine. Fields
 * that end in `In` are lines; 0 means none yet.
 */
export class TracedServer {
  executedIn = 0;
  /** It keeps the state after this slot, and need not keep its log up to there. */
  snapshot: number;
  isDown = false;
  crashedIn = 0;

  constructor(
    readonly name: string,
    /** Its position in the header. */
    readonly place: number,
    /** The last slot that it has executed. */
    public executed: number,
  ) {
    this.snapshot = executed;
  }

  /** Its state machine is at this slot from now on. */
  reach(slot: number, line: number): undefined {
    this.executed = slot;
    this.executedIn = line;
  }

  crash(line: number): undefined {
    this.isDown = true;
    this.crashedIn = line;
  }

  /** A server that is down can only recover. */
  actsWhileDown(event: string): TraceFault | undefined {
    if (!this.isDown || event === 'recover') return undefined;
    const down = `but it has been down since line ${this.crashedIn}`;
    return event === 'crash'
      ? fault('trace.crashed-twice', ['server'], `${this.name} crashes, ${down}`)
      : fault('trace.crashed-acts', ['server'], `${this.name} logs "${event}", ${down}`);
  }

  hasCrashedSince(line: number): boolean {
    return this.crashedIn > line;
  }

  /** Names an earlier line of this server in a message, and a crash since then. */
  when(line: number): string {
    const crash = this.hasCrashedSince(line) ? `, before it crashed on line ${this.crashedIn}` : '';
    return inLine(line) + crash;
  }
}

export function inLine(line: number): string {
  return line === 0 ? 'at the start' : `on line ${line}`;
}
