import { handleName } from '../../../draw/board/board.js';
import { CONTRADICTION, stripPoster } from '../../../draw/board/strip-svg.js';
import type { LessonProgress } from '../../lesson/game.js';
import { chainFile } from '../../lesson/own-chain.js';
import { ChainRide } from '../../lesson/ride.js';
import { trick } from '../../lesson/scenes/two-crashes.js';
import { ENDING, LARGER } from '../../lesson/scenes.js';
import { textButton } from '../controls.js';
import { type Child, h } from '../dom.js';
import { save, svgBlob } from '../download.js';
import { type LessonStage, type SceneView, StripView } from './stage.js';

const CLAIM = 'No algorithm solves consensus in 2 rounds with 4 processes and up to 2 crashes';

/** The final scene: the reader's proof to view, save and share, and suggested next steps. */
export function endingView(
  progress: LessonProgress,
  isShared: boolean,
  stage: LessonStage,
): SceneView {
  const { chain, strip, steps } = new ChainRide(ENDING.chain(progress.solutions));
  const moves = `${trick.name}=${progress.solutions(trick).map(handleName).join('-')}`;
  const poster = new StripView(30);
  const note = h('p', { role: 'status' });
  const tools = h(
    'div',
    { class: 'row' },
    textButton('Copy URL', () => void copy(`#lesson=end&${moves}`, note)),
    textButton('Save diagram', () => save('my-proof.svg', svgBlob(stripPoster(strip, CLAIM)))),
    textButton('Save as .chain', () => save('my-proof.chain', new Blob([chainFile(chain)]))),
    link(`lesson=chain&${moves}`, 'Walk through it'),
  );
  const summary = `${origin(progress, isShared)}: ${steps} links, each with a witness. ${CLAIM}.`;
  const proof = [h('p', {}, summary), poster.element, h('p', {}, CONTRADICTION)];
  return {
    content: [h('div', { class: 'ending' }, proof, tools, note, waysOn(steps))],
    buttons: [],
    open() {
      stage.say(ENDING.task, false);
      poster.show(strip);
    },
  };
}

function origin(progress: LessonProgress, isShared: boolean): string {
  if (progress.play(trick).isDone)
    return isShared ? 'The shared proof, rechecked' : 'The proof from your trick';
  return isShared
    ? 'This URL contains no proof, so here is the textbook proof'
    : 'The textbook proof';
}

/** A browser may deny clipboard access, so the URL is also shown. */
async function copy(hash: string, note: HTMLElement): Promise<void> {
  const address = location.href.split('#')[0] + hash;
  try {
    await navigator.clipboard.writeText(address);
    note.textContent = `Copied: ${address}`;
  } catch {
    note.textContent = `Copy this URL: ${address}`;
  }
  if (!address.startsWith('http')) note.append(' (It works only on this computer.)');
}

function waysOn(steps: number): HTMLElement {
  const way = (title: string, ...rest: readonly Child[]): HTMLElement =>
    h('li', {}, h('b', {}, title), ' ', rest);
  return h(
    'ul',
    {},
    way(
      'More crashes.',
      'The chain gets longer, but the trick is the same.',
      LARGER.map(({ name, title }) => link(`lesson=${name}`, title)),
    ),
    way(
      'Shorter?',
      `The textbook chain has 148 links, and ${steps > 100 ? 'the best' : 'this'} trick gives ` +
        '100. The shortest chain has 43, because its links change several things at once.',
      steps > 100 ? link('lesson=trick', 'Try another trick') : undefined,
      h('code', {}, 'sameview generate -n 4 -f 2 --strategy shortest'),
    ),
    way(
      'As in the lecture.',
      'Explore the textbook chain, with its lemmas and the view of every process.',
      link('proof', 'The proof, link by link'),
    ),
    way(
      'Your own algorithm.',
      'sameview can find an execution in which it fails. In a clone of the repository, run:',
      h('code', {}, 'npm ci && npx sameview help refute'),
    ),
  );
}

function link(address: string, words: string): HTMLElement {
  return h('a', { href: `#${address}` }, words);
}
