import { h } from '../dom.js';
import { textButton } from '../widgets/controls.js';

/** Asks whether to erase the reader's progress. Cancel has the focus, so a repeated key is safe. */
export function askToErase(erase: () => void): void {
  const onclose = (): void => dialog.remove();
  const dialog = h('dialog', { class: 'help', 'aria-label': 'Start again', onclose });
  const onErase = (): void => {
    dialog.close();
    erase();
  };
  dialog.append(
    h('p', {}, 'Erase your progress in all scenes and start again? This cannot be undone.'),
    h(
      'div',
      { class: 'row' },
      textButton('Cancel', () => dialog.close()),
      textButton('Erase my progress', onErase),
    ),
  );
  document.body.append(dialog);
  dialog.showModal();
}
