import type { Answer } from '../../../report/answer.js';
import { CATALOGUE } from '../catalogue.js';

/** The answer of `refute --list`: the bundled algorithms, each with the command that tests it. */
export function bundledList(): Answer {
  const sections = CATALOGUE.map(({ heading, verdict, entries }) => ({
    heading,
    algorithms: entries.map(({ name, summary, size, options }) => {
      const command = ['sameview refute', name, size, ...options].join(' ');
      return { name, summary, command, verdict };
    }),
  }));
  const paragraphs = sections.map(({ heading, algorithms }) => {
    const lines = algorithms.map((it) => `  ${it.name}: ${it.summary}\n    ${it.command}\n`);
    return `${heading}:\n${lines.join('')}`;
  });
  return {
    outcome: 'holds',
    text: () => paragraphs.join('\n'),
    data: { algorithms: sections.flatMap((it) => it.algorithms) },
  };
}
