import { handleName } from '../../../draw/board/board.js';
import { stripPoster } from '../../../draw/board/strip-svg.js';
import { chainFile } from '../../lesson/own-chain.js';
import type { LessonProgress } from '../../lesson/progress.js';
import { TEXTBOOK_LINKS, trick, WHY_SHORTER } from '../../lesson/scenes/two-crashes.js';
import { BONUS, ENDING, LARGER } from '../../lesson/scenes.js';
import { ChainWalkthrough } from '../../lesson/walkthrough.js';
import { each, h, set } from '../dom.js';
import { textButton } from '../widgets/controls.js';
import { save, svgBlob } from '../widgets/download.js';
import { emphasised } from './emphasised.js';
import { siteUrl } from './site.js';
import { type LessonStage, type SceneView, StripView } from './stage.js';

const CLAIM = 'No algorithm solves consensus in 2 rounds with 4 processes and up to 2 crashes';

const ARGUMENT = [
  'Suppose that f rounds are enough. By validity, α^0 (all inputs 0) decides 0, and α^n (all ' +
    'n inputs 1) decides 1.',
  'Two executions are similar (~) if a correct process has the same view in both. It decides ' +
    'the same value in both, and by agreement so do all the others.',
  'A chain of such links (≈) leads from α^0 to α^n. For each process in turn, drop all its ' +
    'messages, last round first. Then change its input, and restore the messages.',
  'To drop a message, first silence its receiver in all later rounds in the same way, and ' +
    'restore it afterwards. This nests f deep, so it takes f crashes, one process that notices ' +
    'the innermost change, and a witness: f + 2 processes.',
  'So α^n decides 0, a contradiction. FloodSet shows that f + 1 rounds suffice.',
];

/** The final scene: the argument, the reader's proof to save and share, and the next steps. */
export function endingView(
  progress: LessonProgress,
  isShared: boolean,
  stage: LessonStage,
): SceneView {
  const { chain, strip, steps } = new ChainWalkthrough(ENDING.chain(progress.solutions));
  const moves = `${trick.name}=${progress.solutions(trick).map(handleName).join('-')}`;
  const poster = new StripView();
  const note = h('p', { role: 'status' });
  const tools = h(
    'div',
    { class: 'row' },
    textButton('Copy URL', () => void copy(`#lesson=end&${moves}`, note)),
    textButton('Save diagram', () => save('my-proof.svg', svgBlob(stripPoster(strip, CLAIM)))),
    textButton('Save as .chain', () => save('my-proof.chain', new Blob([chainFile(chain)]))),
    link(`#lesson=chain&${moves}`, 'Walk through it'),
  );
  const summary = `${origin(progress, isShared)}: ${steps} links, each with a witness. ${CLAIM}.`;
  const proof = h(
    'section',
    {},
    h('h2', {}, progress.isDone(trick) && !isShared ? 'Your proof' : 'The proof'),
    h('p', {}, summary),
    steps < TEXTBOOK_LINKS ? h('p', {}, WHY_SHORTER) : undefined,
    poster.element,
    tools,
    note,
  );
  const argument = h(
    'section',
    {},
    h('h2', {}, 'The argument'),
    h('ol', {}, each('li', ARGUMENT.map(emphasised))),
    link(`#lesson=${LARGER[0]!.name}`, 'Open the recursion level by level'),
  );
  const playground = siteUrl('next');
  const exit = playground
    ? link(playground, 'Open the playground')
    : link('#proof', 'Open the full proof');
  set(exit, 'data-main', true);
  return {
    content: [h('div', { class: 'ending' }, argument, proof, nextSteps())],
    buttons: [],
    exit,
    open() {
      stage.say(ENDING.task, false);
      poster.show(strip);
    },
  };
}

function origin(progress: LessonProgress, isShared: boolean): string {
  if (progress.isDone(trick))
    return isShared ? 'The shared proof, rechecked' : 'The proof from your trick';
  return isShared
    ? 'This URL contains no proof, so here is the textbook proof'
    : 'The textbook proof';
}

/** A browser may deny clipboard access, so the URL is also shown. */
async function copy(hash: string, note: HTMLElement): Promise<void> {
  const url = location.href.split('#')[0] + hash;
  try {
    await navigator.clipboard.writeText(url);
    note.textContent = `Copied: ${url}`;
  } catch {
    note.textContent = `Copy this URL: ${url}`;
  }
  if (!url.startsWith('http')) note.append(' (It works only on this computer.)');
}

/** A standalone file offers only what it contains, because its reader may have nothing else. */
function nextSteps(): HTMLElement {
  const [playground, docs] = [siteUrl('next'), siteUrl('help')];
  const step = (title: string, words: string, ...links: readonly HTMLElement[]): HTMLElement =>
    h('li', {}, h('h3', {}, title), h('p', {}, words), links);
  const steps = [
    playground &&
      step(
        'Your own algorithm',
        'Write it in Python in your browser, and sameview looks for an execution that breaks it.',
        link(playground, 'Test an algorithm'),
      ),
    step(
      'The full proof',
      'Explore the textbook chain, with its lemmas and every view.',
      link('#proof', 'Open the proof, link by link'),
    ),
    docs &&
      step(
        'The bivalence proof',
        'A second proof keeps both decisions possible for as long as it can.',
        link(new URL('../bivalence.html', docs).href, 'Play it against FloodSet'),
      ),
    h(
      'li',
      {},
      h('h3', {}, 'More puzzles'),
      [...BONUS, ...LARGER].map(({ name, title }) => link(`#lesson=${name}`, title)),
    ),
  ];
  return h('section', {}, h('h2', {}, 'Next steps'), h('ul', {}, steps));
}

/** A link to another page replaces the whole window, even if the lesson is embedded. */
function link(href: string, words: string): HTMLElement {
  return h('a', { href, target: !href.startsWith('#') && '_top' }, words);
}
