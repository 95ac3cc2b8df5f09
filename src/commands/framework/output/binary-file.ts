import { extname } from 'node:path';
import { visible } from '../../../support/text/escape.js';
import { usageError } from '../command-error.js';

/**
 * Checks that a file named as a PDF or a PNG gets that format, because no viewer could open it
 * otherwise.
 * @param suitable an extension that suits the format
 * @throws CommandError
 */
export function checkBinaryFile(path: string, format: string, suitable?: string): void {
  const extension = extname(path).toLowerCase();
  if (['.pdf', '.png'].includes(extension) && extension !== `.${format}`) {
    const kind = extension.slice(1).toUpperCase();
    throw usageError(
      `cannot write ${format} format to the ${kind} file ${visible(path)}`,
      suitable ? `use the extension ${suitable}` : 'use another extension',
    );
  }
}
