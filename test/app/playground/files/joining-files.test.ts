import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { planJoin } from '../../../../src/app/playground/files/joining-files.js';

const ASSIGNMENT = readFileSync('examples/starters/homework.json', 'utf8');
const CLASS = { folder: 'class', files: { 'class/ada/answer1.chain': 'new' } };

test('a folder replaces the files that were opened in it, but not those that were written', () => {
  const kept = { 'classes.txt': '', 'class/grades.csv': 'edited', 'class/a.chain': 'generated' };
  const session = {
    line: '',
    files: { ...kept, 'class/ada/answer1.chain': 'old', 'class/bob/answer1.chain': 'old' },
    written: ['class/grades.csv'],
    generated: ['class/a.chain'],
  };

  const { next, action } = planJoin(session, CLASS);
  expect(next.files).toEqual({ ...kept, ...CLASS.files });
  expect(action).toBe('Replace the folder class');
});

test('another folder is added unasked, and the stored submissions stay', () => {
  const files = { 'a.json': ASSIGNMENT, 'b.json': ASSIGNMENT, 'submissions/ada.txt': '' };

  const { next, action, news } = planJoin({ line: '', files }, CLASS);
  expect(next.files).toEqual({ ...files, ...CLASS.files });
  expect(action).toBeUndefined();
  expect(news).toMatch(/\ngrade a.json class .*\ngrade b.json class /);
});
