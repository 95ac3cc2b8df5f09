import { expect, test } from 'vitest';
import { formatExecution } from '../../../../src/model/notation/notation.js';
import { length } from '../../../../src/similarity/chain/derivation.js';
import { excerpt } from '../../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { renameSteps } from '../../../../src/topics/teaching/exercises/chain-steps.js';
import { questionSteps } from '../../../../src/topics/teaching/exercises/step-tables.js';
import { alternativeText } from '../../../../src/topics/teaching/print/alternative-text.js';
import { moodle } from '../../../../src/topics/teaching/print/moodle.js';
import { de } from '../../../../src/topics/teaching/texts/de.js';
import { en } from '../../../../src/topics/teaching/texts/en.js';
import { worksheet } from '../one-size.js';

const chain = textbook({ n: 4, f: 1, rounds: 1 });
const { steps } = excerpt(chain, 0n, length(chain.derivation));

test.each([en, de])('a text in $language determines an execution, unless it is blank', (texts) => {
  const textOf = (shown: typeof steps, blank: readonly number[]) =>
    alternativeText(
      questionSteps(chain.model, renameSteps(shown), { links: 'asked', blank })(false),
      texts,
    );
  const executions = new Set(steps.map((it) => formatExecution(it.execution)));
  expect(new Set(steps.map((it) => textOf([it], []))).size).toBe(executions.size);

  // A blank shows the inputs that the link cannot change, and nothing else.
  const withZeros = steps.slice(1).filter(({ execution }) => !execution.inputs.includes(1));
  const blankTexts = new Set(withZeros.map((it) => textOf([steps[0]!, it], [1])));
  expect([...blankTexts]).toEqual([
    expect.stringContaining(`${texts.diagram.blank} p0 ${texts.diagram.input('0')}.`),
  ]);
});

test.each([
  ['witness', /γ_1: p0 has input \d.*crashes in round 1/],
  ['orphans', /sends m1 to p\d.*crosses the cut/],
] as const)('Moodle’s image for %s has its content as alternative text', (name, content) => {
  const xml = moodle(worksheet(chain.model, 7, { names: [name] }), {
    isSolved: false,
    paper: 'a4',
  });
  expect(/alt="(.*?)"/.exec(xml)![1]).toMatch(content);
});
