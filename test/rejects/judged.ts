import { run } from '../../src/app/cli/run.js';
import type { Diagnostic } from '../../src/support/input/diagnostic.js';
import { testIo, type World } from '../io.js';
import { type Found, found } from '../refusals.js';

/** What `sameview check` says of a file, in the words of the manifest. */
export type Judged =
  | ({ readonly kind: 'rejected' | 'unfinished' | 'invalid'; readonly exit: number } & Found)
  | { readonly kind: 'accepted'; readonly exit: number; readonly links: number };

interface Output {
  readonly verdict: Judged['kind'];
  readonly links: number;
  readonly diagnostics: readonly Diagnostic[];
}

/** Runs the real command on a file, or on `-`, which is `stdin`. */
export async function judged(
  file: string,
  options: readonly string[] = [],
  stdin: NonNullable<World['stdin']> = '',
): Promise<Judged> {
  const io = testIo({ stdin });
  const exit = await run(['check', '--strict', '--reporter', 'json', ...options, file], io);
  if (io.written.stdout === '') throw new Error(`no report: exit ${exit}, ${io.written.stderr}`);
  const { verdict: kind, links, diagnostics }: Output = JSON.parse(io.written.stdout);
  const [diagnostic] = diagnostics;
  if (kind === 'accepted' || diagnostic === undefined) return { kind: 'accepted', exit, links };
  return { kind, exit, ...found(diagnostic) };
}
