/**
 * The URL of the site's home page, documentation or playground. The site's build adds these links
 * to its copy of the lesson, so a standalone file has none.
 */
export function siteUrl(page: 'home' | 'help' | 'next'): string | undefined {
  return document.querySelector<HTMLLinkElement>(`link[rel=${page}]`)?.href;
}
