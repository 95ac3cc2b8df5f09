import { extname } from 'node:path';
import { hasProofExtension } from '../../../../commands/framework/input/file-kind.js';
import type { InputFile } from '../../../../commands/framework/input/input.js';
import { hasSigns, proofKindOf } from '../../../../commands/proof/proof-kind.js';
import { readableText } from '../../../../support/input/bytes.js';
import type { FormatName } from '../../../../support/input/format.js';
import type { Input } from '../../../../support/input/input.js';
import { resemblesRun } from '../../../../support/input/recognition/broken-run.js';
import { loadStorySchema } from '../../../../topics/replication/explore.js';
import { loadProcessNames, loadRunSchema } from '../../../../topics/rollback-recovery/explore.js';

/** The formats that `recover`, `replicate` and `replicate trace` read. */
export type RunFormat = 'run' | 'replication' | 'replication-trace';

const BY_FORMAT: Readonly<Partial<Record<FormatName, RunFormat>>> = {
  run: 'run',
  spans: 'run',
  replication: 'replication',
  'replication-trace': 'replication-trace',
};

const BY_EXTENSION: Readonly<Record<string, RunFormat>> = {
  '.run': 'run',
  '.ndjson': 'replication-trace',
  '.jsonl': 'replication-trace',
};

/**
 * Chooses the reader for a file, or returns undefined if it is for `check`. A file whose format is
 * not recognised is probably broken, and only its own reader can say how. So its name decides, or
 * else the reader that understands some of it.
 */
export async function runFormatOf({ path, input }: InputFile): Promise<RunFormat | undefined> {
  if (input.format) return BY_FORMAT[input.format.name];
  if (hasProofExtension(path)) return undefined;

  const text = readableText(input.head);
  const named = BY_EXTENSION[extname(path).toLowerCase()];
  // A chain may be saved as JSON lines too, and its title may look like a line of a run.
  if (input.isJson) return PROOF_FIELD.test(text) ? undefined : (named ?? jsonFormatOf(text));
  return named ?? (looksLikeProof(input, text) ? undefined : textFormatOf(text));
}

const PROOF_FIELD = /"(?:model|theorem|inputs)"\s*:/;
const MODEL_LINE = /^[ \t]*[nf] ?=/m;

function looksLikeProof(input: Input, text: string): boolean {
  return proofKindOf(input) === 'lemmas' || hasSigns(text) || MODEL_LINE.test(text);
}

/** Finds the schema that knows most of the fields. The text need not be valid JSON. */
async function jsonFormatOf(text: string): Promise<RunFormat | undefined> {
  const { runSchema } = await loadRunSchema();
  const { replicationSchema } = await loadStorySchema();
  const countKnown = ({ properties }: { readonly properties: object }): number =>
    Object.keys(properties).filter((field) => text.includes(`"${field}"`)).length;

  const lead = countKnown(runSchema) - countKnown(replicationSchema);
  if (lead === 0) return undefined;
  return lead > 0 ? 'run' : 'replication';
}

async function textFormatOf(text: string): Promise<RunFormat | undefined> {
  const { prefixOf } = await loadProcessNames();
  const firstLine = /^[ \t]*[^\s#].*/m.exec(text)?.[0] ?? '';
  return prefixOf(firstLine) || resemblesRun(text) ? 'run' : undefined;
}
