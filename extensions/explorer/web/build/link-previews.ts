import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { parse } from 'yaml'
import { html } from '../../../../analysis/report/html.ts'
import { pageOf, previewPicture } from '../../workers/site.ts'
import type { Content } from '../catalogue.ts'

const about =
  'Watch retry storms, cold caches and other incidents of distributed systems in a simulator, and find the load at which your own system breaks.'

/** A page with what chat programs and search engines show of a link to it. */
function described(page: string, title: string, description: string): string {
  const head = html`<title>${title}</title>
    <meta name="description" content="${description}" />
    <meta property="og:site_name" content="Meanwhile" />
    <meta property="og:title" content="${title}" />
    <meta property="og:description" content="${description}" />
    <meta property="og:image" content="${previewPicture}" />
    <meta name="twitter:card" content="summary_large_image" />`
  return page.replace(/<title>.*?<\/title>/s, () => head.text)
}

/** Gives the explorer a description and a picture, and each bundled study a copy of the page with its own words. */
export function linkPreviews(): Plugin {
  return {
    name: 'link-previews',
    enforce: 'post',
    generateBundle(_, bundle) {
      const index = bundle['index.html']
      if (index?.type !== 'asset') return
      const page = String(index.source)
      const emit = (fileName: string, source: string | Uint8Array): unknown =>
        this.emitFile({ type: 'asset', fileName, source })
      index.source = described(page, 'Meanwhile: a simulator for distributed systems', about)
      emit(previewPicture, readFileSync(join(import.meta.dirname, '..', 'explorer.png')))
      for (const file of this.getModuleIds()) {
        const [, name] = /\/experiments\/studies\/([^/]+\/[^/]+)\.yaml$/.exec(file) ?? []
        if (name === undefined) continue
        const { title, question = about, lesson } = parse(readFileSync(file, 'utf8'), { merge: true }) as Content
        emit(pageOf(name), described(page, lesson?.headline ?? title, lesson?.story ?? question))
      }
    },
  }
}
