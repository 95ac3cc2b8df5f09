import type { RaftEvent } from './event.js';

/** The banners that the MIT 6.5840 labs, `go test -v`, GoogleTest and Cargo print for a test. */
const TEST_BANNER = /^\s*(?:Test(?: \([^)]*\))?: |=== RUN\s|\[ RUN +\]|test \S+ \.\.\.)/;

/** The evidence that a second cluster starts at a line. */
interface ClusterBoundary {
  readonly line: number;
  hasBanner: boolean;
  /** The servers that have started with an empty state machine, before any other event. */
  readonly restarted: Set<string>;
  /** Whether the next election is in a term that its server has already been through. */
  repeatsTerm?: boolean;
}

/**
 * Detects when a Raft log continues with a new cluster, as the output of several tests does. There
 * are three signs: a test banner or another header, a restart of all servers, and an election that
 * repeats a term. A single cluster can show any one of these, so two are required.
 */
export class ClusterStarts {
  /** The highest election term of each server that has logged more than its startup. */
  readonly #terms = new Map<string, number>();
  #boundary: ClusterBoundary | undefined;
  /** True if servers have logged nothing but their startup since the boundary. */
  #isFresh = false;
  #hasCrashes = false;
  #found: ClusterBoundary | undefined;

  /** Observes a line of program output that is not an event. */
  text(text: string, line: number): void {
    if (TEST_BANNER.test(text)) this.banner(line);
  }

  banner(line: number): void {
    if (this.#terms.size > 0) this.#open(line).hasBanner = true;
  }

  observe(event: RaftEvent, line: number): void {
    const { server } = event;
    if (this.#found) return;
    if (event.event === 'crash') this.#hasCrashes = true;
    else if (event.event !== 'recover') this.#act(server, termOfElection(event));
    else if (this.#terms.size > 0 && !event.executed && !this.#hasCrashes)
      this.#open(line).restarted.add(server);
  }

  /** The hint for a fault at a line, if a new cluster seems to have started before it. */
  hint(faultLine: number): string | undefined {
    if (this.#found === undefined || this.#found.line > faultLine) return undefined;
    const { line, hasBanner } = this.#found;
    const advice = 'check one test at a time';
    return hasBanner
      ? `a new cluster seems to start on line ${line}; ${advice}`
      : `all servers restart at line ${line} and repeat a term; if that is a new cluster, ` +
          `${advice}, and otherwise check that the servers persist their state`;
  }

  #open(line: number): ClusterBoundary {
    if (!this.#isFresh) this.#boundary = { line, hasBanner: false, restarted: new Set() };
    this.#isFresh = true;
    return this.#boundary!;
  }

  #act(server: string, term: number | undefined): void {
    const boundary = this.#boundary;
    const before = this.#terms.get(server) ?? 0;
    if (boundary && (this.#isFresh || term !== undefined)) {
      if (term !== undefined && before > 0) boundary.repeatsTerm ??= term <= before;
      const { hasBanner, restarted, repeatsTerm } = boundary;
      const haveRestarted =
        restarted.size > 1 && [...this.#terms.keys()].every((name) => restarted.has(name));
      if ([hasBanner, haveRestarted, repeatsTerm].filter(Boolean).length >= 2)
        this.#found = boundary;
      if (repeatsTerm !== undefined) this.#boundary = undefined;
    }
    this.#isFresh = false;
    this.#terms.set(server, Math.max(before, term ?? 0));
  }
}

function termOfElection(event: RaftEvent): number | undefined {
  const isElection = event.event === 'vote' || event.event === 'lead';
  return isElection ? Number.parseInt(String(event.term), 10) : undefined;
}
