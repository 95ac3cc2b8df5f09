/** The build embeds Markdown files in the page as text. */
declare module '*.md' {
  const text: string;
  // biome-ignore lint/style/noDefaultExport: esbuild exports a text in this way.
  export default text;
}
