import { createRequire } from 'node:module';
import { usageError } from '../../../commands/framework/command-error.js';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { NO_RESULT } from '../../../commands/framework/declare/result.js';
import type { Files } from '../../../commands/framework/host/files.js';
import type { Answer } from '../../../report/answer.js';
import { renderCodeList, renderExplanation } from '../../../report/explanation.js';
import { readableText } from '../../../support/input/bytes.js';
import { CODES, type Code } from '../../../support/input/codes.js';
import { EARLIER_CODES } from '../../../support/input/earlier-codes.js';
import { closest } from '../../../support/text/closest.js';
import { TRACE_RULES } from '../../../topics/replication/trace/paxos/rules.js';
import { RAFT_RULES } from '../../../topics/replication/trace/raft/rules.js';

const EXAMPLES: readonly HelpExample[] = [
  ['Explain an error, with an example and a fix', 'explain link.view-differs'],
  ['List the codes that start with "trace."', 'explain trace'],
  ['List all codes', 'explain'],
];

export const declare: Declare = (command, { files }, toAction) => {
  withExamples(command, EXAMPLES)
    .description('Explains a diagnostic code: what it means, what causes it and how to fix it.')
    .argument('[code]', 'a code such as link.view-differs, or a group such as link')
    .action(toAction(NO_RESULT, (code) => explain(code, files)));
};

const ALL_CODES = Object.keys(CODES) as readonly Code[];

/** The pages in docs/reference/diagnostics, which have one section per code. */
const PAGES = 'chains files proofs algorithms runs replication shards windows'.split(' ');

const RULES: readonly (readonly [string, Partial<Record<Code, string>>])[] = [
  ['Paxos', TRACE_RULES],
  ['Raft', RAFT_RULES],
];

async function explain(typed: string | undefined, files: Files): Promise<Answer> {
  // A code that is copied from a diagnostic often includes the colon after it.
  const name = (typed ?? '').toLowerCase().replace(/[.:]$/, '');
  const code =
    ALL_CODES.find((it) => it === name) ?? ALL_CODES.find((it) => EARLIER_CODES.get(it) === name);
  if (code === undefined) {
    const group = ALL_CODES.filter((it) => name === '' || it.startsWith(`${name}.`));
    if (group.length === 0) throw usageError(`unknown code "${typed}"`, suggestion(name));
    return { outcome: 'holds', text: ({ style }) => renderCodeList(group, style) };
  }
  const reasons = RULES.flatMap(([protocol, { [code]: reason }]) =>
    reason === undefined ? [] : [{ protocol, reason }],
  );
  const manual = await manualEntry(code, files).catch(() => undefined);
  return {
    outcome: 'holds',
    text: ({ style }) => renderExplanation({ code, reasons, manual }, style),
  };
}

function suggestion(name: string): string {
  const code = ALL_CODES.find((it) => it.endsWith(`.${name}`)) ?? closest(name, ALL_CODES);
  return code ? `did you mean ${code}?` : 'run "sameview explain" to list all codes';
}

/** The code's section, without its heading and meaning. Rejects in a browser, which has no docs. */
async function manualEntry(code: Code, files: Files): Promise<string | undefined> {
  for (const page of PAGES) {
    const path = createRequire(import.meta.url).resolve(`#diagnostics/${page}.md`);
    const sections = readableText(await files.readWhole(path))
      .replaceAll('\r\n', '\n')
      .split(/^## /m);
    const section = sections.find((it) => it.startsWith(`\`${code}\`\n`));
    if (section !== undefined) return section.split('\n\n').slice(2).join('\n\n').trim();
  }
  return undefined;
}
