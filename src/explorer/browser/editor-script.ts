import { Editor } from '../../editor/editor.js';
import { languageOf } from '../../editor/language.js';
import { packText, unpackText } from '../../editor/packed-text.js';
import { editableText } from '../editable-text.js';
import { checkSource, sourceSubject } from '../editing/check-source.js';
import { SourceEditor } from './editing/source-editor.js';

/*
 * A separate script that the page runs only when the user edits the chain, because it is larger
 * than everything else combined.
 */

const parts = {
  Editor,
  languageOf,
  packText,
  unpackText,
  editableText,
  SourceEditor,
  checkSource,
  sourceSubject,
};

export type EditorParts = typeof parts;

Object.assign(globalThis, { sameviewEditor: parts });
