import { expect, test } from 'vitest';
import { linkTo, type RunState } from '../../../../src/app/playground/link/link.js';
import { type DocumentVersion, parseSession } from '../../../../src/app/playground/session.js';

const files = { 'a.chain': '# Homework 3: solutions\n', 'ada.chain': '', 'notes.txt': '' };
const SESSION: DocumentVersion = { line: 'check a.chain', files, secretIds: ['ada.chain'] };

test.each(['running', 'finished'] as const)('a link holds only what a %s command read', (phase) => {
  const link = linkTo(SESSION, { phase, reads: ['a.chain'] }, 'ada.chain');
  if (link.kind === 'refused') throw new Error(link.reason);

  const { line } = SESSION;
  expect(parseSession(link.fragment)).toEqual({ line, files: { 'a.chain': files['a.chain'] } });
  expect(link.contents).toContain('the command line and a.chain.');
  expect(link.contents.includes('not finished')).toBe(phase === 'running');
});

test.each<[string, RunState, string]>([
  ['worksheet --seed 7', { phase: 'finished', reads: [] }, 'the worksheet command'],
  ['sameview grade 7 . | check -', { phase: 'pending', reads: [] }, 'the grade command'],
  ['verify .', { phase: 'running', reads: ['a.chain', 'ada.chain'] }, 'reads ada.chain.'],
  ['workshet --salt x', { phase: 'invalid', reads: [] }, 'Fix the error'],
  ['workshet --salt x', { phase: 'pending', reads: [] }, 'Let the command run first'],
])('there is no link to "%s" in the state %j', (line, run, reason) => {
  expect(linkTo({ ...SESSION, line }, run)).toEqual({
    kind: 'refused',
    reason: expect.stringContaining(reason),
  });
});
