import { withBase } from 'vitepress';
import { h } from 'vue';
import { ProofPlayer } from './proof-player.js';
import './landing.css';

/** `target` makes the router leave a page that VitePress did not build to the browser. */
const CHOICES = [
  {
    title: 'Learn the proof',
    words: 'Play the adversary in 12 short scenes.',
    link: '/lesson.html',
    target: '_self',
  },
  {
    title: 'Explore the proof',
    words: 'Follow its recursion, level by level.',
    link: '/explorer.html',
    target: '_self',
  },
  {
    title: 'Test an algorithm',
    words: 'Write it in Python, and see what breaks it.',
    link: '/playground.html#algorithm',
    target: '_self',
  },
  {
    title: 'Teach a course',
    words: 'Make worksheets, and grade the answers.',
    link: '/docs/worksheets.html',
  },
];

/** The site's first page: the problem, its proof in motion, and four ways to go on. */
export function Landing() {
  const choices = CHOICES.map(({ title, words, link, target }) =>
    h('li', h('a', { href: withBase(link), target }, [h('strong', title), h('span', words)])),
  );
  return h('main', { class: 'landing' }, [
    h('h1', 'Why consensus needs f\u00a0+\u00a01\u00a0rounds'),
    h(
      'p',
      { class: 'claim' },
      'In consensus, each process has an input, and all must decide on the same one. See ' +
        'why no deterministic algorithm can do this in f rounds if up to f processes may crash.',
    ),
    h(ProofPlayer),
    h('ul', { class: 'choices' }, choices),
    h('p', { class: 'command-line' }, [
      'sameview is also a command-line tool and a library, as in ',
      h('code', 'sameview refute mine.py -n 4 -f 2'),
      '. ',
      h('a', { href: withBase('/overview.html') }, 'Install it'),
    ]),
  ]);
}
