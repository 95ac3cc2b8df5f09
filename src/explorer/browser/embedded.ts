import { h } from './dom.js';
import type { EditorParts } from './editor-script.js';

/** A script or data that the page holds as a text; empty if the page does not have it. */
export function embeddedText(id: string): string {
  return document.getElementById(id)?.textContent ?? '';
}

/** Runs the script of the editor. */
export function editorParts(): EditorParts {
  document.head.append(h('script', {}, embeddedText('editor')));
  return (globalThis as unknown as { readonly sameviewEditor: EditorParts }).sameviewEditor;
}
