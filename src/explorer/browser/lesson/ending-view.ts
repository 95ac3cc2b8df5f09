import { handleName } from '../../../draw/board/board.js';
import { stripPoster } from '../../../draw/board/strip-svg.js';
import type { LessonProgress } from '../../lesson/game.js';
import { chainFile } from '../../lesson/own-chain.js';
import { ChainRide } from '../../lesson/ride.js';
import { trick } from '../../lesson/scenes/two-crashes.js';
import { BONUS, ENDING, LARGER } from '../../lesson/scenes.js';
import { textButton } from '../controls.js';
import { type Child, each, h } from '../dom.js';
import { save, svgBlob } from '../download.js';
import { emphasised } from './emphasised.js';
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
  const { chain, strip, steps } = new ChainRide(ENDING.chain(progress.solutions));
  const moves = `${trick.name}=${progress.solutions(trick).map(handleName).join('-')}`;
  const poster = new StripView();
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
  const proof = h(
    'section',
    {},
    h('h2', {}, progress.play(trick).isDone && !isShared ? 'Your proof' : 'The proof'),
    h('p', {}, summary),
    poster.element,
    tools,
    note,
  );
  const argument = h(
    'section',
    {},
    h('h2', {}, 'The argument'),
    h('ol', {}, each('li', ARGUMENT.map(emphasised))),
    link(`lesson=${LARGER[0]!.name}`, 'Open the recursion level by level'),
  );
  const bonus = h(
    'p',
    { class: 'row' },
    BONUS.map(({ name, title }) => link(`lesson=${name}`, title)),
  );
  return {
    content: [h('div', { class: 'ending' }, argument, proof, nextSteps(), bonus)],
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

/** Commands work everywhere. Only the copy on the website can link to other pages. */
function nextSteps(): HTMLElement {
  const docs = document.querySelector<HTMLLinkElement>('link[rel=help]')?.href;
  const page = (path: string, words: string): Child =>
    docs && h('a', { href: new URL(path, docs).href, target: '_top' }, words);
  const command = (line: string): Child => h('code', {}, `npx sameview ${line}`);
  const step = (title: string, words: string, ...rest: readonly Child[]): HTMLElement =>
    h('li', {}, h('h3', {}, title), h('p', {}, words), rest);
  const steps = [
    step(
      'The full proof',
      'Explore the textbook chain, with its lemmas and every view.',
      link('proof', 'Open the proof, link by link'),
      command('explore -n 5 -f 3'),
    ),
    step(
      'The bivalence view',
      'A second proof keeps the execution bivalent, which means that both decisions are possible.',
      page('../bivalence.html', 'Play it against FloodSet'),
      command('explore --algorithm floodset -n 4 -f 2'),
    ),
    step(
      'Your own algorithm',
      'Write it in Python, and sameview looks for an execution that breaks it.',
      page('how-to/python.html', 'Test an algorithm in Python'),
      command('new python > mine.py'),
      command('refute mine.py -n 4 -f 2'),
    ),
    step(
      'The documentation',
      docs
        ? 'Tutorials, how-to guides and the reference.'
        : 'Start with docs/README.md in the sameview package, or list the commands.',
      page('./', 'Read the documentation'),
      command('help'),
    ),
  ];
  return h('section', {}, h('h2', {}, 'Next steps'), h('ul', {}, steps));
}

function link(address: string, words: string): HTMLElement {
  return h('a', { href: `#${address}` }, words);
}
