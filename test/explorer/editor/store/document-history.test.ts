import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  DocumentHistory,
  type SessionStore,
} from '../../../../src/explorer/editor/store/document-history.js';
import { slowTest } from '../../../law.js';

const session = (text: string) => ({ line: 'check a.chain', files: { 'a.chain': text } });
const START = session('start');

function memory(initial?: string): SessionStore & { text: string | null } {
  return {
    text: initial ?? null,
    getItem() {
      return this.text;
    },
    setItem(_key, value) {
      this.text = value;
    },
  };
}

const opened = (store: SessionStore) => new DocumentHistory(store, 'key', START);

test('any sequence of edits, undos, redos and reloads gives the expected text', () => {
  const step = fc.oneof(fc.constantFrom('undo', 'redo', 'reload'), fc.nat(5));
  fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const store = memory();
      let [history, versions, at] = [opened(store), [START], 0];
      const change = (text: string) => {
        history.change(session(text));
        if (versions[at]!.files['a.chain'] !== text)
          versions = [...versions.slice(0, ++at), session(text)];
      };
      const move = (direction: 'undo' | 'redo') => {
        history[direction]();
        at = Math.max(0, Math.min(versions.length - 1, at + (direction === 'undo' ? -1 : 1)));
      };
      for (const it of steps) {
        if (it === 'reload') history = opened(store);
        else if (typeof it === 'number') change(`${it}`);
        else move(it);
        expect(history.current).toEqual(versions[at]);
        expect([history.canUndo, history.canRedo]).toEqual([at > 0, at < versions.length - 1]);
      }
    }),
  );
});

test('keystrokes without a pause are undone together, but never with a loaded example', () => {
  const history = opened(memory());
  history.change(session('a'), 0);
  history.change(session('ab'), 500);
  history.change(session('example'));
  history.change(session('example!'), 600);
  history.change(session('example!?'), 5000);
  for (const text of ['example!', 'example', 'ab', 'start']) {
    history.undo();
    expect(history.current).toEqual(session(text));
  }
});

test('text saved by a second browser window can be recovered with undo', () => {
  const store = memory();
  const [first, second] = [opened(store), opened(store)];
  first.change(session('homework'));
  second.change(session('shared link'));
  const later = opened(store);
  later.undo();
  expect(later.current).toEqual(session('homework'));
});

test('a window that has missed a change keeps the other window’s undo steps too', () => {
  const store = memory();
  const [older, newer] = [opened(store), opened(store)];
  newer.change(session('homework'));
  newer.change(session('reset'));
  older.change(session('one key'));
  expect(newer.catchUp()).toBe(true);
  expect(newer.current).toEqual(session('one key'));
  newer.undo();
  newer.undo();
  expect(newer.current).toEqual(session('homework'));
});

slowTest('a long history is truncated in storage, keeping the latest steps', () => {
  const store = memory();
  const history = opened(store);
  const version = (i: number) => session(`${i}`.padEnd(50_000));
  for (let i = 0; i < 30; i++) history.change(version(i));
  expect(store.text!.length).toBeLessThan(500_000);
  const later = opened(store);
  later.undo();
  expect(later.current).toEqual(version(28));
});

test('works without storage, and reports that nothing is saved', () => {
  const refuse = () => {
    throw new Error('blocked');
  };
  const history = opened({ getItem: refuse, setItem: refuse });
  history.change(session('a'));
  expect([history.current, history.isSaved]).toEqual([session('a'), false]);
});

test('starts with the example if the stored text is not a history', () => {
  const texts = fc.oneof(fc.json(), fc.string(), fc.constant('{"past":[],"future":[]}'));
  fc.assert(fc.property(texts, (text) => opened(memory(text)).current === START));
});
