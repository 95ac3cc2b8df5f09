/**
 * The URL of the site's documentation or playground, or `self` for the explorer with a choice of
 * size. The site's build adds these links to its pages, so a standalone file has none.
 */
export function siteUrl(page: 'help' | 'next' | 'self'): string | undefined {
  return document.querySelector<HTMLLinkElement>(`link[rel=${page}]`)?.href;
}
