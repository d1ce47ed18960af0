import { html } from '../../../analysis/report/html.ts'

/** The picture that stands beside a posted link. */
export const previewPicture = 'preview.png'

/**
 * The file of the explorer that carries the title and description of a bundled study. Programs that preview a link do not see what follows
 * its `#`.
 */
export const pageOf = (study: string): string => `${study.replace('/', '.')}.html`

/** A page of the explorer that knows where the site is: for *Copy link*, and for the picture, whose address has to be whole. */
export const pageAt = (site: URL, page: string): string =>
  page
    .replace(`content="${previewPicture}"`, () => html`content="${new URL(previewPicture, site).href}"`.text)
    .replace('</head>', (end) => html`<meta name="site" content="${site.href}" />`.text + end)

/**
 * The folder that `--site` names.
 * @throws unless it is an address on the web
 */
export function siteOf(given: string): URL {
  const site = URL.canParse(given) ? new URL(given) : undefined
  if (site === undefined || !['http:', 'https:'].includes(site.protocol) || site.username !== '')
    throw new Error(
      `--site is "${given}"; expected the address of the published explorer, such as https://example.org/meanwhile/.`,
    )
  return new URL(site.pathname.replace(/(?:\/index\.html|\/)?$/, '/'), site.origin)
}
