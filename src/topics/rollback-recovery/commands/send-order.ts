import type { Answer, Finding } from '../../../report/answer.js';
import type { LogFileOptions } from './log-options.js';

/**
 * A log does not say whether an event that both sends and checkpoints sends first. If the other
 * order gives another result, the verdict says so directly below its first line.
 * @param otherwise that result, as a clause
 */
export function withOrder(
  answer: Answer,
  { sendFirst, isFigure }: LogFileOptions & { readonly isFigure?: boolean },
  otherwise: string | false | undefined,
): Answer {
  if (!otherwise) return answer;
  const [assumed, option] = sendFirst ? ['after', 'Without'] : ['before', 'With'];
  const words =
    `This assumes that an event takes its checkpoint ${assumed} it sends. ` +
    `${option} --send-first, ${otherwise}.`;
  const qualified = (it: Finding): Finding =>
    'conclusion' in it
      ? { ...it, conclusion: `${it.conclusion.replace(/\.$/, '')}. ${words}` }
      : { ...it, diagnostic: { ...it.diagnostic, hint: words } };
  return {
    ...answer,
    text: (screen) => String(answer.text!(screen)).replace('\n', `\n${words}\n`),
    ...(isFigure && { stderr: () => `note: ${words}\n` }),
    data: { ...answer.data, dependsOnSendFirst: true },
    findings: answer.findings!.map(qualified),
  };
}
