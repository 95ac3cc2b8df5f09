import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import { expect, onTestFinished, test, vi } from 'vitest';
import { threadInspector } from '../../../../../src/topics/algorithms/engine/runtime/inspector.js';
import { slowTest } from '../../../../law.js';

const require = createRequire(import.meta.url);
const inspector = threadInspector()!;

const scriptOf = (code: object) => inspector.read(code).scriptId;

/** V8 forgets a script once its functions are garbage. */
const alive: object[] = [];

function compiled(filename: string) {
  alive.push(compileFunction('', [], { filename }));
  return scriptOf(alive.at(-1)!);
}

slowTest('a new script is known not to be Node’s without listing all scripts again', () => {
  const post = vi.spyOn(inspector.session, 'post');
  onTestFinished(() => post.mockRestore());
  // The first listing may itself make Node load a module.
  for (const name of ['warm-up.js', 'first.js']) inspector.urlOf(compiled(name));
  post.mockClear();
  const second = compiled('second.js');
  expect(inspector.nodeModuleOf(second)).toBeUndefined();
  expect(post.mock.calls.map(([method]) => method)).not.toContain('Debugger.enable');
  expect(inspector.urlOf(second)).toBe('second.js');
});

test('a module that Node loads after the scripts were listed is recognised', () => {
  inspector.urlOf(compiled('earlier.js'));
  // The test runner has no use for this module, so it is new.
  const { createTracing } = require('node:trace_events');
  expect(inspector.nodeModuleOf(scriptOf(createTracing))).toBe('node:trace_events');
});
