import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';

const page = async (options = '-n 4 -f 2'): Promise<string> =>
  (await sameview(`generate ${options} --format proof`)).stdout;

/** p still speaks in the second round when its message of the first is taken away. */
const slip = async (): Promise<string> =>
  (await page()).replace('silence(p) from round k+1', 'silence(p) from round k+2');

test(
  'a proof is recognised by its header, regardless of leading comments and of how the ' +
    'input is chunked',
  async () => {
    const text = `\ufeff# mine\n\n# and yours\n${await page()}`;
    async function* bytes() {
      for (const byte of Buffer.from(text)) yield Buffer.of(byte);
    }
    expect(await sameview('check -', { stdin: bytes() })).toMatchObject({ exit: 0 });
    for (const stdin of [
      '',
      '#',
      '# only this\n',
      'sameview',
      '{',
      '{"format":"sameview/other"}',
      '{"version":1}',
    ])
      expect(await sameview('check -', { stdin })).toMatchObject({
        exit: 2,
        stdout: expect.stringContaining('could not read the input as a chain'),
      });
    expect(await sameview('check -', { stdin: 'sameview/proof 1\n' })).toMatchObject({
      exit: 2,
      stdout: expect.stringContaining('could not read the input as a proof'),
    });
  },
);

test('expand writes nothing for an invalid proof', async () => {
  expect(await sameview('expand -', { stdin: await slip() })).toMatchObject({
    exit: 1,
    stdout: '',
    stderr: expect.stringContaining('proof.still-speaks'),
  });
  expect(await sameview('expand -', { stdin: 'sameview/proof 1\nlemma' })).toMatchObject({
    exit: 2,
    stdout: '',
  });
});
