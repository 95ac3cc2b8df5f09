import { deserialize, serialize } from 'node:v8';
import type { FileAccess, SearchProgress } from '../../algorithm/limits.js';
import type { CurrentCall } from '../../engine/runtime/recorder.js';
import type { Task, TaskResult } from '../job/task.js';

/** What the algorithm's process reads from its standard input. */
export interface HostInput {
  readonly task: Task;
  readonly timeout: number;
  readonly memory: number;
}

/** The file descriptor for reports. Standard output belongs to the algorithm. */
export const REPORT_FD = 3;

/** What the algorithm's process reports to its parent. */
export type HostReport =
  | {
      readonly kind: 'progress';
      readonly searched: SearchProgress;
      readonly current: CurrentCall | undefined;
    }
  | { readonly kind: 'printed'; readonly text: string }
  | { readonly kind: 'file'; readonly access: FileAccess }
  | { readonly kind: 'answer'; readonly answer: TaskResult };

/** Encodes a message as one line. JSON cannot be used because results contain bigints. */
export function hostLine(message: HostInput | HostReport): string {
  return `${serialize(message).toString('base64')}\n`;
}

/**
 * Decodes a line. Returns undefined if it is corrupt, for example because the writer was killed.
 */
export function readHostLine<T extends HostInput | HostReport>(line: string): T | undefined {
  try {
    return deserialize(Buffer.from(line, 'base64')) as T;
  } catch {
    return undefined;
  }
}
