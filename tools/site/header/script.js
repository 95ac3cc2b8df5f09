import { currentTheme, followTheme } from '../../../src/explorer/browser/frame/theme.ts';
import { themeButton } from '../../../src/explorer/browser/widgets/controls.ts';

/* Runs in the head of every page of the site, so that the theme applies before anything is drawn. */

const root = document.documentElement;
const system = matchMedia('(prefers-color-scheme: dark)');

/** VitePress and TypeDoc each have their own way to select dark colours. */
function tellGenerators() {
  const theme = currentTheme();
  const isDark = theme === 'auto' ? system.matches : theme === 'dark';
  root.classList.toggle('dark', isDark);
  if (!root.hasAttribute('data-base')) return;
  root.dataset.theme = isDark ? 'dark' : 'light';
  localStorage.setItem('tsd-theme', root.dataset.theme);
}

/** The documentation calls this after each navigation, because it does not reload the page. */
function completeHeader() {
  const header = document.querySelector('.site-header');
  if (!header) return;
  if (!header.querySelector('.theme')) header.append(themeButton());
  for (const link of header.querySelectorAll('nav a')) {
    const section = link.pathname.replace(/index\.html$|\.html$/, '');
    link.ariaCurrent = location.pathname.startsWith(section) ? 'page' : null;
  }
  tellGenerators();
}

// A page in a frame, or one that was saved, has no site around it.
root.classList.toggle('on-site', window === top && location.protocol !== 'file:');
// The explorer (the page with this link) opens on the smallest size with a recursion. The size goes
// into the URL, because a link that has a position but no size refers to the page's own chain.
if (document.querySelector('link[rel="self"]') && location.search + location.hash === '')
  history.replaceState(null, '', '?n=4&f=2');
followTheme(tellGenerators);
system.addEventListener('change', tellGenerators);
window.addEventListener('storage', tellGenerators);
window.addEventListener('site-page', completeHeader);
document.addEventListener('DOMContentLoaded', () => {
  if (!document.getElementById('app')) completeHeader();
});
