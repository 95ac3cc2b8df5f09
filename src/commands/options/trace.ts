import { Option } from '@commander-js/extra-typings';
import { readTraceHeader } from '../../replication/trace/check.js';
import type { TraceHeader } from '../../replication/trace/event.js';
import type { Context } from '../framework/context.js';
import { openFile } from '../framework/input.js';
import { Refusal } from '../framework/refusal.js';

export function headerOption() {
  return new Option(
    '--header <file>',
    'the header of a log of Multi-Paxos or Raft that has none; it can map your own fields',
  );
}

/** The header that `--header` names. Throws Refusal. */
export async function headerIn(
  context: Context,
  path: string | undefined,
): Promise<TraceHeader | undefined> {
  if (path === undefined) return undefined;
  const { name, input } = await openFile(context, path);
  const result = await readTraceHeader(input);
  if (result.kind === 'invalid') throw new Refusal(result.diagnostic, name);
  return result.header;
}
