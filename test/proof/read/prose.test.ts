import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fenceIn } from '../../../src/support/input/code-fence.js';
import { MAX_PREAMBLE_LINES } from '../../../src/support/input/preamble.js';
import { slowLaw } from '../../law.js';
import { read } from './reading.js';

const BODY = 'n=3 f=1\n000\n~p1 000 p0@1-p2\n~p2 000 p0@1\n';
const CHAIN = `sameview/chain 1\n${BODY}`;

const readText = (text: string) => read([Buffer.from(text)]);

const prose = fc
  .array(
    fc.constantFrom('We show that α^0 ≈ α^n.', '{\\bf Proof.} By induction.', 'Sheet 3', '---', ''),
    { maxLength: 90, size: 'max' },
  )
  .map((lines) => lines.map((line) => `${line}\n`).join(''));

const fences = fc
  .record({
    marker: fc.constantFrom('', '   ', '- ', '12. '),
    character: fc.constantFrom('`', '~'),
    length: fc.integer({ min: 3, max: 6 }),
    extra: fc.nat(2),
    info: fc.constantFrom('', 'text', ' text a.chain', '{.text}', 'c++', 'text title="Lemma 1"'),
  })
  .map(({ marker, character, length, extra, info }) => ({
    opening: marker + character.repeat(length) + info,
    closing: ' '.repeat(marker.length) + character.repeat(length + extra),
  }));

slowLaw([prose, fences])(
  'any prose may surround a chain in any code fence',
  async (text, fence) => {
    const document = `${text}${fence.opening}\n${CHAIN}${fence.closing}\nThat is all.\n`;
    const { result, steps } = await readText(document);

    expect(result.kind).not.toBe('invalid');
    expect(steps).toEqual((await readText(CHAIN)).steps);
  },
);

test('JSON may be in a fence of tildes', async () => {
  const model = { n: 3, f: 1, rounds: 1 };
  const json = { format: 'sameview/chain', version: 1, model, executions: [{ inputs: '000' }] };
  const { result, steps } = await readText(`~~~json\n${JSON.stringify(json)}\n~~~\n`);
  expect([result.kind, steps.length]).toEqual(['complete', 1]);
});

test.each([
  ['quotes another block', `\`\`\`\`md\n\`\`\`\n${CHAIN}\`\`\`\nDone.\n\`\`\`\`\n`],
  ['follows an underlined title', `Proof\n~~~~~\n\`\`\`\n${CHAIN}\`\`\`\nDone.\n`],
  ['has no header', `~~~\n${BODY}~~~\nDone.\n`],
])('a code block that %s is read', async (_, text) => {
  const { result, steps } = await readText(text);
  expect([result.kind === 'invalid', steps.length]).toEqual([false, 3]);
});

test.each([
  '~~~\\sim_{p_1} 100',
  '~~~= α^1',
  '~~~p1 100',
  '```~p1 100',
  '```000 p0@1',
  '```text```',
  '```sameview/chain 1',
  '```n=3 f=1',
])('%s is notation and not a code fence', (line) => {
  expect(fenceIn(line)).toBeUndefined();
});

test('the error names the limit on the text above the header', async () => {
  const below = (lines: number) => readText('Words.\n'.repeat(lines) + CHAIN);

  expect((await below(MAX_PREAMBLE_LINES)).steps).toHaveLength(3);
  expect((await below(MAX_PREAMBLE_LINES + 1)).result).toMatchObject({
    diagnostic: { code: 'format.syntax', message: expect.stringContaining('10,000 lines') },
  });
});
