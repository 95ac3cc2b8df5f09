import { explorerPage } from '../../explorer/html.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';

/** Builds the explorer's page and shows progress, because planning a long chain takes seconds. */
export function buildPage(
  context: Context,
  ...content: Parameters<typeof explorerPage>
): Promise<string> {
  return perform(context, { doing: 'building the page' }, explorerPage(...content));
}
