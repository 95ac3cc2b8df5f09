import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import type { Printable } from '../../../commands/framework/host/host.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import { visible } from '../../../support/text/escape.js';
import type { ProcessState } from '../io.js';
import { ChromiumPage, ChromiumRefusal } from './chromium.js';

/** PNG pixels per CSS pixel, in each direction. */
const RESOLUTION = 2;

/** Maximum side of a Chromium screenshot, in pixels. */
const MAX_SCREENSHOT_SIDE = 16_000;

/**
 * Renders a diagram or a page with Chromium. A page's style sheet sets its paper size.
 * @throws CommandError
 */
export async function print(
  io: ProcessState,
  source: Printable,
  format: 'png' | 'pdf',
): Promise<Uint8Array> {
  try {
    return await ChromiumPage.with(io, (page) => {
      if ('html' in source) return printToPdf(page, source.html);
      return format === 'png' ? pngOf(page, source.svg) : pdfOf(page, source.svg);
    });
  } catch (error) {
    throw error instanceof ChromiumRefusal ? limitError(source, error) : error;
  }
}

/** Chromium gives no reason when it cannot print, but the usual one is a lack of memory. */
function limitError(source: Printable, { message }: ChromiumRefusal): CommandError {
  const isPage = 'html' in source;
  const subject = isPage ? 'these pages' : 'this diagram';
  const hint = isPage
    ? 'write an .html file and print it from a browser; for a class, --split writes smaller files'
    : 'write an .svg file instead, or draw a part with --strip';
  const answer = visible(message);
  const reason = `Chromium could not print ${subject}, which may be too large (${answer})`;
  return new CommandError(diagnosticOf('picture.too-large', undefined, reason, hint));
}

async function pngOf(page: ChromiumPage, svg: string): Promise<Uint8Array> {
  const { width, height } = sizeOf(svg);
  if (Math.max(width, height) * RESOLUTION > MAX_SCREENSHOT_SIDE)
    throw usageError(
      'this diagram is too large for PNG',
      'write an .svg or .pdf file instead; for a chain, you can also draw its structure with ' +
        '--levels, or a part with --strip',
    );
  await setContent(page, `<style>body{margin:0}svg{display:block}</style>${svg}`);
  const clip = { x: 0, y: 0, width, height, scale: RESOLUTION };
  const params = { format: 'png', clip, captureBeyondViewport: true };
  return decodeData(await page.call('Page.captureScreenshot', params));
}

async function pdfOf(page: ChromiumPage, svg: string): Promise<Uint8Array> {
  const { width, height } = sizeOf(svg);
  const style = `@page{size:${width}px ${height}px;margin:0}body{margin:0}svg{display:block}`;
  // The SVG's title is already escaped.
  const [title = ''] = /<title\b.*?<\/title>/s.exec(svg) ?? [];
  return printToPdf(page, `${title}<style>${style}</style>${svg}`);
}

async function printToPdf(page: ChromiumPage, html: string): Promise<Uint8Array> {
  await setContent(page, html);
  const params = { printBackground: true, preferCSSPageSize: true };
  return withoutDates(decodeData(await page.call('Page.printToPDF', params)));
}

/** Makes the same figure give the same file. Spaces keep the offsets of its objects valid. */
function withoutDates(pdf: Uint8Array): Uint8Array {
  const text = Buffer.from(pdf).toString('latin1');
  const dates = /^\/(?:Creation|Mod)Date \(D:[\d+'Z-]+\)/gm;
  return Buffer.from(
    text.replace(dates, ({ length }) => ' '.repeat(length)),
    'latin1',
  );
}

async function setContent(page: ChromiumPage, html: string): Promise<void> {
  const { frameTree } = await page.call('Page.getFrameTree');
  const { frame } = frameTree as { readonly frame: { readonly id: string } };
  await page.call('Page.setDocumentContent', { frameId: frame.id, html });
}

function decodeData({ data }: Readonly<Record<string, unknown>>): Uint8Array {
  return Buffer.from(String(data), 'base64');
}

function sizeOf(svg: string): { readonly width: number; readonly height: number } {
  const [, width, height] = / width="([\d.]+)" height="([\d.]+)"/.exec(svg) ?? [];
  return { width: Math.ceil(Number(width)), height: Math.ceil(Number(height)) };
}
