import { unpackText } from '../../../editor/packed-text.js';
import type { ChainSubject } from '../../subject/subject.js';
import { h } from '../dom.js';
import type { AddressBar } from '../frame/address-bar.js';
import { embeddedText } from '../frame/embedded.js';
import type { Mode } from '../frame/page-frame.js';
import { ChainPage } from '../proof/chain-page.js';
import { BoardView } from '../widgets/board-view.js';
import type { EditPage } from './edit-page.js';

/** Set by the editor script. */
declare const SameviewEditPage: typeof EditPage;

/** Builds the editor. Its script runs only once, because it keeps the documents. */
export function editMode(subject: ChainSubject, addressBar: AddressBar): Mode {
  if (typeof SameviewEditPage === 'undefined') {
    const [, packed] = embeddedText('editor').split(' ');
    document.head.append(h('script', {}, unpackText(packed!)!));
  }
  return new SameviewEditPage(subject, addressBar, { ChainPage, BoardView });
}
