import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { strToU8, zipSync } from 'fflate';
import { escapeXml } from '../../../src/support/text/escape.js';
import { BUNDLED_ALIASES } from '../../build/aliases.js';

/*
 * Packs the extension as `sameview.vsix`, which VS Code installs. Such a file is a zip archive with
 * two small lists of what is in it. Microsoft's own packer would bring 180 packages for this.
 */

const FOLDER = fileURLToPath(new URL('.', import.meta.url));
const ROOT = join(FOLDER, '../../..');
const AS_THEY_ARE = [
  'language-configuration.json',
  'README.md',
  'syntaxes/chain.tmLanguage.json',
  'syntaxes/proof.tmLanguage.json',
  'syntaxes/run.tmLanguage.json',
  'syntaxes/windows.tmLanguage.json',
];

const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
const manifest = {
  ...JSON.parse(readFileSync(join(FOLDER, 'package.json'), 'utf8')),
  version,
  // The sources are modules. What is made of them is not, since it calls `require`.
  type: undefined,
};

const files: Record<string, Uint8Array> = {
  '[Content_Types].xml': strToU8(contentTypes()),
  'extension.vsixmanifest': strToU8(vsixManifest()),
  'extension/package.json': strToU8(JSON.stringify(manifest, null, 2)),
  'extension/LICENSE.txt': readFileSync(join(ROOT, 'LICENSE')),
};
for (const file of AS_THEY_ARE) files[`extension/${file}`] = readFileSync(join(FOLDER, file));
for (const { path, contents } of await bundles())
  files[`extension/${relative(FOLDER, path)}`] = contents;
writeFileSync(join(FOLDER, 'sameview.vsix'), zipSync(files));

/**
 * The extension and its server, each in one file with the packages that it needs. Ajv stays apart:
 * the server loads it for JSON only.
 */
async function bundles() {
  const { outputFiles } = await build({
    entryPoints: {
      extension: join(FOLDER, 'extension.ts'),
      server: join(FOLDER, 'server.ts'),
      'node_modules/ajv/dist/2020': 'ajv/dist/2020.js',
    },
    define: { 'import.meta.url': '__filename' },
    bundle: true,
    minify: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    external: ['vscode'],
    alias: BUNDLED_ALIASES,
    plugins: [onlyEditors()],
    outdir: FOLDER,
    write: false,
    logLevel: 'warning',
  });
  return outputFiles;
}

/** Of what the topics load on demand, the server needs neither the commands nor the schemas. */
function onlyEditors(): Plugin {
  return {
    name: 'only-editors',
    setup({ onResolve }) {
      onResolve({ filter: /^\.\// }, ({ kind, importer, path }) => {
        const isTopicPart = kind === 'dynamic-import' && basename(importer) === 'topic.ts';
        return isTopicPart && basename(path) !== 'editor.js' ? { external: true } : undefined;
      });
    },
  };
}

function contentTypes(): string {
  const types = { json: 'application/json', js: 'application/javascript', md: 'text/markdown' };
  const all = Object.entries({ ...types, txt: 'text/plain', vsixmanifest: 'text/xml' });
  const lines = all.map(([end, type]) => `<Default Extension=".${end}" ContentType="${type}"/>`);
  return xml('Types', 'http://schemas.openxmlformats.org/package/2006/content-types', lines);
}

function vsixManifest(): string {
  const { name, publisher, displayName, description, categories, engines } = manifest;
  return xml('PackageManifest', 'http://schemas.microsoft.com/developer/vsx-schema/2011', [
    '<Metadata>',
    `<Identity Language="en-US" Id="${name}" Version="${version}" Publisher="${publisher}"/>`,
    `<DisplayName>${escapeXml(displayName)}</DisplayName>`,
    `<Description xml:space="preserve">${escapeXml(description)}</Description>`,
    `<Categories>${categories.join(',')}</Categories>`,
    '<License>extension/LICENSE.txt</License>',
    '<Properties>',
    `<Property Id="Microsoft.VisualStudio.Code.Engine" Value="${engines.vscode}"/>`,
    '</Properties>',
    '</Metadata>',
    '<Installation><InstallationTarget Id="Microsoft.VisualStudio.Code"/></Installation>',
    '<Dependencies/>',
    '<Assets>',
    ...asset('Code.Manifest', 'package.json'),
    ...asset('Content.Details', 'README.md'),
    ...asset('Content.License', 'LICENSE.txt'),
    '</Assets>',
  ]);
}

function asset(type: string, file: string): readonly string[] {
  const id = type === 'Code.Manifest' ? `VisualStudio.${type}` : `VisualStudio.Services.${type}`;
  return [`<Asset Type="Microsoft.${id}" Path="extension/${file}" Addressable="true"/>`];
}

function xml(element: string, namespace: string, lines: readonly string[]): string {
  const version = element === 'PackageManifest' ? ' Version="2.0.0"' : '';
  return [
    '<?xml version="1.0" encoding="utf-8"?>',
    `<${element}${version} xmlns="${namespace}">`,
    ...lines.map((line) => `  ${line}`),
    `</${element}>`,
    '',
  ].join('\n');
}
