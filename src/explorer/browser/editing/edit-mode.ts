import { once } from '../../../support/collections/lazy.js';
import { deflatedBytes } from '../../editor/packed-text.js';
import type { ChainSubject } from '../../subject/subject.js';
import { h } from '../dom.js';
import type { AddressBar } from '../frame/address-bar.js';
import { embeddedText } from '../frame/embedded.js';
import type { Mode } from '../frame/page-frame.js';
import type { Presentation } from '../frame/presentation.js';
import { ChainPage } from '../proof/chain-page.js';
import { BoardView } from '../widgets/board-view.js';
import type { EditPage } from './edit-page.js';

/** Set by the editor script. */
declare const SameviewEditPage: typeof EditPage;

/** Runs the editor's script, and only once, because it keeps the documents. */
const load = once(async () => {
  const bytes = new Blob([deflatedBytes(embeddedText('editor').split(' ')[1]!)]).stream();
  const script = new Response(bytes.pipeThrough(new DecompressionStream('deflate-raw')));
  document.head.append(h('script', {}, await script.text()));
});

/** Without a `subject`, the page must contain its source. */
export function editMode(
  subject: ChainSubject | undefined,
  addressBar: AddressBar,
  presentation: Presentation,
): Mode {
  const element = h('div', { class: 'mode' });
  const page = load().then(() => {
    const it = new SameviewEditPage(subject, addressBar, presentation, { ChainPage, BoardView });
    element.append(it.element);
    return it;
  });
  const follow: Mode['follow'] = (before) =>
    void page.then((it) => it.follow(before?.element === element ? it : before));
  return { element, follow };
}
