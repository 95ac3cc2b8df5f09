import { readdirSync, readFileSync } from 'node:fs';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { ROOT } from './folder.js';
import { parse } from './layers.js';

const DECLARES_TEST = /^(test|slowTest|thoroughTest|posixTest|law|slowLaw)\b/;
const ASSERTS = /^expect(\.poll)?\(.*\.to\w+$|^expect[A-Z]\w*$/s;
const ASSERTS_ABSENCE = /\.not\s*\.to(Contain|ContainEqual|Match|HaveProperty)$/;

test('no test asserts only that something is absent, which empty output would satisfy', () => {
  const files = readdirSync(`${ROOT}test`, { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.test.ts'),
  );
  expect(files).toContain('assertions.slow.test.ts');
  const found = files.flatMap((file) =>
    onlyNegativeTests(readFileSync(`${ROOT}test/${file}`, 'utf8')).map((it) => `${file}: ${it}`),
  );
  expect(found).toEqual([]);
});

test('a test without a positive assertion is detected', () => {
  const source = `
    test.each([1])('weak', () => { expect(a).not.toContain('x'); });
    thoroughTest('rare', () => { expect(a).not.toContain('x'); });
    test('strong', () => { expect(a).toContain('y'); expect(a).not.toContain('x'); });`;
  expect(onlyNegativeTests(source)).toEqual(["'weak'", "'rare'"]);
});

/** The titles of the tests whose assertions are all about something being absent. */
function onlyNegativeTests(text: string): readonly string[] {
  if (!text.includes('.not')) return [];
  const source = parse('a.test.ts', text);
  const callee = (call: ts.CallExpression) => call.expression.getText(source);
  return callsIn(source)
    .filter((call) => DECLARES_TEST.test(callee(call)))
    .filter((call) => {
      const assertions = call.arguments
        .flatMap(callsIn)
        .map(callee)
        .filter((it) => ASSERTS.test(it));
      return assertions.length > 0 && assertions.every((it) => ASSERTS_ABSENCE.test(it));
    })
    .map((call) => call.arguments[0]!.getText(source));
}

function callsIn(node: ts.Node): ts.CallExpression[] {
  const calls = ts.isCallExpression(node) ? [node] : [];
  node.forEachChild((child) => void calls.push(...callsIn(child)));
  return calls;
}
