import { deserialize, serialize } from 'node:v8';
import type { SearchProgress } from '../../refute/algorithm/limits.js';
import type { CurrentCall } from '../../refute/algorithm/recorder.js';
import type { Task, TaskResult } from '../job/task.js';

/** What that process is given first, on its standard input. */
export interface HostInput {
  readonly task: Task;
  readonly timeout: number;
  readonly memory: number;
  readonly secret: string;
}

export function hostLine(input: HostInput): string {
  return `${serialize(input).toString('base64')}\n`;
}

export function readHostLine(line: string): HostInput {
  return deserialize(Buffer.from(line, 'base64')) as HostInput;
}

/** The file descriptor that it writes its reports to. */
export const REPORTS = 3;

/** What the process of an algorithm tells the one that started it. */
export type HostReport =
  | {
      readonly kind: 'progress';
      readonly begun: SearchProgress;
      readonly current: CurrentCall | undefined;
    }
  | { readonly kind: 'printed'; readonly text: string }
  | { readonly kind: 'answer'; readonly answer: TaskResult };

/**
 * A report as a line of its own. The algorithm can write into the same pipe, but it does not know
 * the `secret` with which our lines begin.
 */
export function reportLine(secret: string, report: HostReport): string {
  return `\n${secret}${serialize(report).toString('base64')}\n`;
}

/** Reads reports from text that arrives in pieces, and drops everything else. */
export class ReportReader {
  #line = '';

  constructor(readonly secret: string) {}

  /** The reports that end in this piece. */
  push(text: string): readonly HostReport[] {
    const pieces = text.split('\n');
    const reports: HostReport[] = [];
    for (let i = 0; i < pieces.length; i++) {
      if (i > 0) reports.push(...this.#read());
      this.#line = i > 0 ? pieces[i]! : this.#line + pieces[i]!;
    }
    if (this.#isForeign(pieces.at(-1)!.length)) this.#line = '';
    return reports;
  }

  /** Looks only at lines that were not known to be ours before their last `added` characters. */
  #isForeign(added: number): boolean {
    const { secret } = this;
    const length = this.#line.length;
    return length - added < secret.length && !this.#line.startsWith(secret.slice(0, length));
  }

  #read(): readonly HostReport[] {
    const line = this.#line;
    if (!line.startsWith(this.secret)) return [];
    try {
      return [deserialize(Buffer.from(line.slice(this.secret.length), 'base64')) as HostReport];
    } catch {
      return [];
    }
  }
}
