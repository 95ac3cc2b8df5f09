import { fault, type TraceFault } from './rule.js';

/**
 * What a trace of either protocol has shown about a server's crashes and state machine. Fields
 * ending in `In` are line numbers, where 0 means none yet.
 */
export class TracedServer {
  executedIn = 0;
  /** The last slot covered by the server's snapshot. It need not keep its log through that slot. */
  snapshot: number;
  isDown = false;
  crashedIn = 0;

  constructor(
    readonly name: string,
    /** Its position in the header's list of servers, from 0. */
    readonly id: number,
    /** The last slot that it has executed. */
    public executed: number,
  ) {
    this.snapshot = executed;
  }

  /** Moves the server's state machine to this slot. */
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

  /**
   * Cites one of this server's earlier lines in a diagnostic, and mentions any crash since then.
   */
  when(line: number): string {
    const crash = this.hasCrashedSince(line) ? `, before it crashed on line ${this.crashedIn}` : '';
    return inLine(line) + crash;
  }
}

export function inLine(line: number): string {
  return line === 0 ? 'at the start' : `on line ${line}`;
}

/** Since when something has been the case. Line 0 is the start of the log. */
export function sinceLine(line: number): string {
  return line === 0 ? 'since before the log starts' : `since line ${line}`;
}
