import { StreamLanguage } from '@codemirror/language';
import { hoverTooltip } from '@codemirror/view';
import { Editor } from '../../editor/editor.js';
import { languageOf } from '../../editor/language.js';
import { packText, unpackText } from '../../editor/packed-text.js';
import { editableText } from '../editable-text.js';
import { givenChainSubject } from '../subject/given-chain.js';

/*
 * A separate script that the page runs only when the user edits the chain, because it is larger
 * than everything else combined. The playground reuses it to avoid a second copy of CodeMirror.
 */

const codeMirror = { StreamLanguage, hoverTooltip };
const parts = {
  codeMirror,
  Editor,
  languageOf,
  packText,
  unpackText,
  editableText,
  givenChainSubject,
};

export type EditorParts = typeof parts;

Object.assign(globalThis, { sameviewEditor: parts });
