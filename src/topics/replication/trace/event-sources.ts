import type { TraceSummary } from './verifier.js';

/** Which logs and which servers the events of a trace have come from so far. */
export class EventSources {
  readonly #servers = new Set<unknown>();
  readonly #logs = new Set<number>();
  readonly #namedServers = new Map<number, string | undefined>();

  /**
   * @param names the logs' file names
   * @param starts the number of lines before each log, which grows while they are read
   */
  constructor(
    readonly names: readonly string[] = [],
    readonly starts: readonly number[] = [0],
  ) {}

  /** An event of an etcd trace calls its server `nid`. */
  add(event: { readonly server?: unknown; readonly nid?: unknown }, line: number): void {
    this.#servers.add(event.server ?? event.nid);
    this.#logs.add(this.#logAt(line));
  }

  get silentLogs(): readonly string[] {
    return this.names.filter((_, i) => !this.#logs.has(i));
  }

  silentServers({ executed }: TraceSummary): readonly string[] {
    return executed.map((it) => it.server).filter((it) => !this.#servers.has(it));
  }

  /** For a line that names no server: the one after which its file is named, if any. */
  serverAt(line: number, servers: readonly string[]): string | undefined {
    const log = this.#logAt(line);
    if (!this.#namedServers.has(log))
      this.#namedServers.set(log, serverIn(this.names[log] ?? '', servers));
    return this.#namedServers.get(log);
  }

  get remarks(): readonly string[] {
    const isUsed = [...this.#namedServers.values()].some((it) => it !== undefined);
    return isUsed ? ['Where a line names no server, the server was taken from its file name.'] : [];
  }

  #logAt(line: number): number {
    return this.starts.findLastIndex((start) => start < line);
  }
}

/**
 * The only server whose name is a whole word of the file's name, as in `n1.log` or `raft-n1.txt`.
 * A number must be the whole name, because in `raft.1.log` it may count rotated files.
 */
function serverIn(path: string, servers: readonly string[]): string | undefined {
  const wordsOf = (text: string): string => ` ${text.replace(/[^\p{L}\p{N}]+/gu, ' ')} `;
  const name = wordsOf(path.replace(/^.*[\\/]/, '').replace(/\.[^.]*$/, ''));
  const [server, other] = servers.filter((it) =>
    /^\d+$/.test(it) ? name === wordsOf(it) : name.includes(wordsOf(it)),
  );
  return other === undefined ? server : undefined;
}
