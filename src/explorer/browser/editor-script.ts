import { EditPage } from './editing/edit-page.js';

/*
 * A separate script that the page runs only when the user edits the chain, because it is larger
 * than everything else combined.
 */

Object.assign(globalThis, { SameviewEditPage: EditPage });
