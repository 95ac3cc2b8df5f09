import type { Run } from '../../../../src/model/events/run.js';

/**
 * Formats a run as JSON, one message or process per line, with process names if given. The format
 * has no times.
 */
export function runToJson({ messages, events }: Run, names?: readonly string[]): string {
  const untimed = (key: string, value: unknown): unknown =>
    key === 'time' || key === 'lostAt' ? undefined : value;
  const lines = (items: readonly unknown[]) =>
    `[\n${items.map((item) => JSON.stringify(item, untimed)).join(',\n')}\n]`;
  const written = messages.map(({ lost, ...message }) => (lost ? { ...message, lost } : message));
  const named = names === undefined ? '' : `"names":${JSON.stringify(names)},`;
  const members = `${named}"messages":${lines(written)},"events":${lines(events)}`;
  return `{"format":"sameview/run","version":1,${members}}\n`;
}
