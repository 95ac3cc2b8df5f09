import type { RaftEvent } from '../event.js';

/**
 * Notices the first commit index that falls without a restart. That alone loses no entry, so it is
 * no violation, but Raft only ever raises the index.
 */
export class FallingCommit {
  remark: string | undefined;
  readonly #last = new Map<string, { readonly index: number; readonly line: number }>();

  observe(event: RaftEvent, line: number): void {
    const { server } = event;
    if (event.event === 'recover') this.#last.delete(server);
    if (event.event !== 'commit') return;
    const last = this.#last.get(server);
    if (last && event.index < last.index)
      this.remark ??=
        `Note: ${server}'s commit index falls from ${last.index} on line ${last.line} to ` +
        `${event.index} on line ${line}, without a restart.`;
    this.#last.set(server, { index: event.index, line });
  }
}
