import { expect, test } from 'vitest';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { DEFAULT_NAMES } from '../../../../src/support/text/names.js';
import type { SheetPicture } from '../../../../src/topics/teaching/exercise.js';
import { cellsIn } from '../../../../src/topics/teaching/print/alternative-text.js';
import { worded } from '../../../../src/topics/teaching/prose.js';
import { LANGUAGES } from '../../../../src/topics/teaching/texts/languages.js';
import { worksheet } from '../one-size.js';

const CHAIN = textbook({ n: 4, f: 1, rounds: 1 });

/** The checkpoints of a figure from left to right in each row, such as `p1.2`. */
function checkpointsIn(picture: SheetPicture): readonly string[] {
  return cellsIn(picture)[0]!
    .diagram.marks.filter(({ kind }) => kind === 'checkpoint')
    .map(({ at, text }) => `p${at.row}.${text}`);
}

test.each(Object.entries(LANGUAGES))(
  'a solution in %s numbers checkpoints as its question does, in the figure and in words',
  (_, texts) => {
    const names = ['line', 'dominoes'] as const;
    const sheets = [1, 2, 3].map((seed) => worksheet(CHAIN.model, seed, { names, texts }));
    for (const { picture, answer, questions } of sheets.flatMap((it) => it.exercises)) {
      const drawn = checkpointsIn(picture!(false));
      expect(checkpointsIn(picture!(true))).toEqual(drawn);
      const rollbacks = [
        ...worded(answer!, DEFAULT_NAMES).matchAll(/p(\d)[^.]*checkpoint (\d+)/gi),
      ];
      for (const [, p, number] of rollbacks)
        if (number !== '0') expect(drawn).toContain(`p${p}.${number}`);
      const restarts = questions.map(
        (_, p) => rollbacks.findLast((it) => it[1] === `${p}`)?.[2] ?? '-',
      );
      expect(restarts).toEqual(questions.map((it) => it.answers[0]));
    }
  },
);
