import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Clicker } from '../../../src/explorer/clicker.js';
import { LessonDeck } from '../../../src/explorer/lesson/deck.js';
import { LessonProgress } from '../../../src/explorer/lesson/progress.js';
import type { Scene } from '../../../src/explorer/lesson/scene.js';
import { opening } from '../../../src/explorer/lesson/scenes/opening.js';
import { BONUS, ENDING, SCENES } from '../../../src/explorer/lesson/scenes.js';
import { draws, slowLaw, slowTest } from '../../law.js';

/** A lesson without a page, which opens at `scene`. */
function presented(scene: Scene) {
  const progress = new LessonProgress();
  const deck = new LessonDeck({
    scene: () => scene,
    progress: () => progress,
    open: (next) => {
      scene = next;
    },
    play: (actions) => progress.keep(scene, actions),
  });
  const shown = (): string => `${scene.name}: ${progress.actions(scene).join(' ')}`;
  return { progress, deck, clicker: new Clicker(deck), shown };
}

const keys = fc.constantFrom('PageDown', 'PageDown', 'PageUp', 'move', 'next scene');

slowLaw([fc.constantFrom(...SCENES, ...BONUS), fc.array(keys, { maxLength: 25, size: 'max' })], {
  numRuns: draws(100),
})('PageUp takes back exactly one PageDown, whatever came before', (start, before) => {
  const { deck, clicker, shown } = presented(start);
  for (const key of before) {
    if (key === 'PageDown') clicker.forward();
    else if (key === 'PageUp') clicker.back();
    else if (key === 'move') deck.step(1);
    else deck.lesson.open(SCENES[SCENES.indexOf(deck.place().scene) + 1] ?? opening);
  }

  const passed: string[] = [];
  while (passed.length < 6 && deck.place().scene !== ENDING) {
    passed.push(shown());
    clicker.forward();
  }
  for (const place of passed.toReversed()) {
    clicker.back();
    expect(shown()).toBe(place);
  }
});

slowTest('PageDown alone finishes every scene, and does nothing at the ending', () => {
  const { progress, deck, clicker, shown } = presented(opening);
  let last = shown();
  while (deck.place().scene !== ENDING) {
    last = shown();
    clicker.forward();
    expect(shown()).not.toBe(last);
  }
  expect(SCENES.filter((scene) => !progress.isDone(scene))).toEqual([ENDING]);

  clicker.forward();
  clicker.back();
  expect(shown()).toBe(last);
});

test('PageUp takes back a move that was made by hand before it takes back a PageDown', () => {
  const { deck, clicker, shown } = presented(opening);
  clicker.forward();
  const afterPageDown = shown();
  deck.step(1);

  expect(clicker.takeBack()).toBe(false);
  clicker.back();
  expect(shown()).toBe(afterPageDown);
  expect(clicker.takeBack()).toBe(true);
});
