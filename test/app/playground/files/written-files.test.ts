import { expect, test } from 'vitest';
import { newFiles, planOutput } from '../../../../src/app/playground/files/written-files.js';
import { isSecret } from '../../../../src/app/playground/link/secret-files.js';
import {
  type DocumentVersion,
  withEdited,
  withoutFile,
  withRenamed,
} from '../../../../src/app/playground/session.js';
import { bytesOf } from '../../../../src/support/input/bytes.js';

const session = (text: string) => ({ line: 'generate -o a.chain', files: { 'a.chain': text } });

test('only files that commands read are new, and only if their text has changed', () => {
  const texts = {
    './a.chain': 'x\r\n',
    'a.html': '',
    '.sameview-backups/1/a.csv': '',
    'a.csv': '',
  };
  const written = new Map(Object.entries(texts).map(([path, text]) => [path, bytesOf(text)]));
  expect(newFiles(session('x\n'), { written })).toEqual([['a.csv', '']]);
});

const WRITTEN = [['a.chain', 'generated']] as const;

function afterWriting(start: DocumentVersion, reads: readonly string[] = []): DocumentVersion {
  const plan = planOutput(start, WRITTEN, { reads });
  if (plan.kind === 'too-large') throw new Error(plan.reason);
  return plan.next;
}

test('a command replaces its own file, but asks about one that the user has edited', () => {
  const written = afterWriting({ line: '', files: {} });
  const edited = withEdited(written, { 'a.chain': 'mine' });
  const question = { kind: 'replace', action: 'Replace your version of a.chain' };

  expect(planOutput(written, WRITTEN, {}).kind).toBe('add');
  expect(planOutput({ ...edited, line: 'another' }, WRITTEN, {})).toMatchObject(question);
  expect(planOutput(session('opened'), WRITTEN, {})).toMatchObject(question);

  const renamed = withRenamed(
    withoutFile(withEdited(written, { b: '' }), 'a.chain'),
    'b',
    'a.chain',
  );
  expect(planOutput(renamed, WRITTEN, {})).toMatchObject(question);
});

test('a file is secret if worksheet has written it, or if it was made from a secret file', () => {
  const start = { line: 'expand ada', files: { ada: '' }, secretIds: ['ada'] };
  const sessions = [
    afterWriting({ line: 'worksheet', files: {} }),
    afterWriting(start, ['ada']),
    afterWriting(start),
  ];
  expect(sessions.map((next) => isSecret(next, 'a.chain'))).toEqual([true, true, false]);
});

test('a file that is too large for the editor is not added', () => {
  expect(planOutput(session(''), [['b.chain', 'x'.repeat(1_000_001)]], {}).kind).toBe('too-large');
});
