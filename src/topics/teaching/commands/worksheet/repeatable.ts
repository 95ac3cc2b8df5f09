import { extname } from 'node:path';
import type { WorksheetOptions } from './request.js';

/** Without an assignment file or a seed, a scenario draws other exercises in each run. */
export function isRepeatable(
  [assignment]: readonly string[],
  { seed }: Partial<WorksheetOptions>,
): boolean {
  return assignment !== undefined || seed !== undefined;
}

/** The command that prints a new worksheet again, from the assignment file that it saves. */
export function reprintCommand(options: Partial<WorksheetOptions>): readonly string[] {
  const { format, split, output = '-' } = options;
  const stem = output === '-' ? split : output.slice(0, output.length - extname(output).length);
  return [
    'worksheet',
    `${stem?.replace(/[/\\]+$/, '') ?? 'NAME'}.assignment.json`,
    ...(format ? ['--format', format] : []),
    ...(split ? ['--split', split] : []),
    ...(output === '-' ? [] : ['-o', output]),
  ];
}
