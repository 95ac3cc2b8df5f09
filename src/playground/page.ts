import { unpackText } from '../editor/packed-text.js';
import { h } from '../explorer/browser/dom.js';
import { embeddedText } from '../explorer/browser/embedded.js';
import { Playground } from './playground.js';
import type { Example } from './session.js';

/*
 * The script of the page. The program and the examples stand in elements of their own, which the
 * browser does not run.
 */

const examples = JSON.parse(unpackText(embeddedText('examples')) ?? '[]') as readonly Example[];
document.body.append(new Playground(examples).element, h('div'));
