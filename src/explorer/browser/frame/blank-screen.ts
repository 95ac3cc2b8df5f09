import { isBrowserShortcut } from '../keys.js';

/** Hides the whole page, so that the audience looks at the presenter. */
export function blankScreen(): void {
  document.body.classList.add('blank');
}

/** Makes any key or click end a blank screen, and do nothing else. It must listen first. */
export function endBlankScreenOnInput(): void {
  const end = (event: Event): void => {
    if (!document.body.classList.contains('blank')) {
      return;
    }
    document.body.classList.remove('blank');
    event.stopImmediatePropagation();
    if (!(event instanceof KeyboardEvent && isBrowserShortcut(event))) {
      event.preventDefault();
    }
  };
  for (const type of ['keydown', 'click']) {
    window.addEventListener(type, end, { capture: true });
  }
}
