import { expect, test } from 'vitest';
import {
  isSecret,
  withCurrentSecrets,
  withFreshIds,
  withSecrets,
} from '../../../../src/app/playground/link/secret-files.js';
import { type DocumentVersion, withRenamed } from '../../../../src/app/playground/session.js';
import { DocumentHistory } from '../../../../src/explorer/editor/store/document-history.js';

const ASSIGNMENT = '{"format": "sameview/assignment", "version": 1}';

function secretsOf(
  session: DocumentVersion,
  others: readonly DocumentVersion[] = [],
): readonly string[] {
  const marked = withCurrentSecrets(session, [session, ...others]);
  return Object.keys(marked.files).filter((name) => isSecret(marked, name));
}

test.each([
  ['grade 7 class/ --oops', ['class/ada']],
  ['grade 7 .', ['class/ada', 'list.csv', 'mine']],
  ['worksheet --roster=./list.csv', ['list.csv']],
  ['worksheet -o ./', []],
  ['check mine class', []],
])('before "%s" runs, it marks %j', (line, secrets) => {
  const files = { 'class/ada': '', 'list.csv': '', mine: '' };
  expect(secretsOf({ line, files, secretIds: [] })).toEqual(secrets);
});

test('an assignment under any name makes all files of its document secret', () => {
  const files = { 'a.js': ASSIGNMENT, mine: '' };
  expect(secretsOf({ line: 'check mine', files, secretIds: [] })).toEqual(['a.js', 'mine']);
});

test('a mark survives a rename, a reload, and undoing an earlier rename', () => {
  const stored = new Map<string, string>();
  const store = {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => void stored.set(key, text),
  };
  const start = { line: '', files: { a: '', mine: '' }, secretIds: [] };
  const history = new DocumentHistory(store, 'key', start);
  history.change(withRenamed(history.current, 'a', 'b'));
  history.amend(withSecrets(history.current, ['b']));
  history.change(withRenamed(history.current, 'b', 'c'));

  const reloaded = new DocumentHistory(store, 'key', start);
  for (const name of ['c', 'b', 'a']) {
    expect(secretsOf(reloaded.current, reloaded.sessions)).toEqual([name]);
    reloaded.undo();
  }
  expect(secretsOf(withFreshIds(start), reloaded.sessions)).toEqual([]);
});

test('in a document that 3.0.0 stored with an assignment, every file is secret', () => {
  const old = { line: 'check ada', files: { ada: '' } };
  const withAssignment = { ...old, files: { ...old.files, hw: ASSIGNMENT } };

  expect(secretsOf(old)).toEqual([]);
  expect(secretsOf(withAssignment)).toEqual(['ada', 'hw']);
  expect(secretsOf(old, [withAssignment])).toEqual(['ada']);
  expect(secretsOf(old, [{ ...old, line: 'grade 7 .' }])).toEqual(['ada']);
});

test('a file stays secret once its document has held an assignment next to it', () => {
  const before = { line: 'check ada', files: { ada: '', hw: ASSIGNMENT }, secretIds: ['hw'] };
  const after = { ...before, files: { ada: '', later: '' } };
  expect(secretsOf(after, [before])).toEqual(['ada']);
});
