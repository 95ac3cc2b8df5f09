import { expect, test } from 'vitest';
import { sameview } from '../../../../app/cli/sameview.js';
import { needsPython, pythonFolder } from './python.js';

needsPython();
const { source, write } = pythonFolder();

const deciding = (statement: string): string => `
class Process(FloodSet):
    def decide(self):
        ${statement}
        return super().decide()`;
const PROBE = '\nimport os\ndef probe(): return os.sep';

async function isConditional(code: string): Promise<boolean> {
  const { stdout } = await sameview(['refute', source(code), '-n3', '-f1']);
  expect(stdout).toMatch(/^proven/);
  return /assumption/.test(stdout);
}

test('tests and demos that the algorithm never calls leave a proof unconditional', async () => {
  const extras = `
import random, unittest
class Checks(unittest.TestCase):
    @unittest.skip("slow")
    def test_start(self): self.assertTrue(demo())
def demo(): return Process(0, 3, 1, random.randrange(2))
if __name__ == "__main__": demo()`;
  expect(await isConditional(deciding('pass') + extras)).toBe(false);
});

test.each([
  ['directly', deciding('probe()') + PROBE],
  ['through another function', `${deciding('outer()')}${PROBE}\ndef outer(): probe()`],
  ['by a computed name', deciding('globals()["pro" + "be"]()') + PROBE],
  ['on import', `${deciding('pass')}${PROBE}\nclass Unused:\n    separator = probe()`],
  ['by sameview', `${deciding('pass')}\nimport os\ndef supports_size(n, f): return bool(os.sep)`],
  ['under another name', `\nfrom probes import probe as look${deciding('look()')}`],
  [
    'through a decorator',
    `${deciding('HOOKS[0]()')}\nimport os\nHOOKS = []\n@HOOKS.append\ndef probe(): return os.sep`,
  ],
])('a function that is called %s makes a proof conditional', async (_, code) => {
  write('probes.py', PROBE);
  expect(await isConditional(code)).toBe(true);
});
