import { useData, withBase } from 'vitepress';
import DefaultTheme from 'vitepress/theme-without-fonts';
import { h } from 'vue';
import { commandsIn } from '../../console-block.ts';
import './style.css';

/** The first page, and the page about the lesson, begin with the lesson itself. */
const Start = {
  setup() {
    const { page } = useData();
    return () =>
      ['index.md', 'docs/tutorials/lesson.md'].includes(page.value.relativePath) &&
      h('section', { class: 'start', 'aria-label': 'The lesson' }, [
        h('strong', 'Why do f crashes cost f\u00a0+\u00a01 rounds?'),
        h('p', 'Find the proof yourself, in your browser.'),
        h('a', { href: withBase('/lesson.html'), target: '_self' }, 'Start'),
        h('iframe', { src: withBase('/lesson.html'), title: 'The lesson, to play here' }),
      ]);
  },
};

/** Of a block that shows a terminal, the button copies only the commands. */
async function copyCommands(event) {
  const button = event.target;
  if (!button.matches('.language-console > button.copy') || !navigator.clipboard) return;
  event.stopPropagation();
  const block = button.parentElement.querySelector('code').textContent;
  await navigator.clipboard.writeText(commandsIn(block).join('\n'));
  button.classList.add('copied');
  setTimeout(() => button.classList.remove('copied'), 2000);
}

export default {
  enhanceApp: () => globalThis.document?.addEventListener('click', copyCommands),
  extends: DefaultTheme,
  Layout: () => h(DefaultTheme.Layout, null, { 'doc-before': () => h(Start) }),
};
