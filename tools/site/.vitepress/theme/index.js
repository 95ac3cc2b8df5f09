import { useData, withBase } from 'vitepress';
import DefaultTheme from 'vitepress/theme-without-fonts';
import { h } from 'vue';
import './style.css';

/** The first page, and the page about the lesson, begin with the way into it. */
const Start = {
  setup() {
    const { page } = useData();
    return () =>
      ['index.md', 'docs/tutorials/lesson.md'].includes(page.value.relativePath) &&
      h('section', { class: 'start', 'aria-label': 'The lesson' }, [
        h('strong', 'Why do f crashes cost f + 1 rounds?'),
        h('p', 'Find the proof yourself, here in the browser. There is nothing to install.'),
        h('a', { href: withBase('/lesson.html'), target: '_self' }, 'Start'),
      ]);
  },
};

export default {
  extends: DefaultTheme,
  Layout: () => h(DefaultTheme.Layout, null, { 'doc-before': () => h(Start) }),
};
