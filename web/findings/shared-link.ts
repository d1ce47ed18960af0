import { pageOf } from '../../experiments/explorer/site.ts'
import { baseOf } from '../../experiments/explorer/view-link.ts'
import type { Content } from '../catalogue.ts'
import { isBundledModel } from '../runs/library.ts'
import { needsNode } from '../runs/node-worker.ts'

/** A link for others, and what they need to open it. */
export interface SharedLink {
  readonly address: string
  readonly note: string
}

/** The address of what is shown: on the site that `meanwhile explore --site` names, if it can be shown there. */
export function linkToShare(link: string, content: Content): SharedLink {
  const here = new URL(link, location.href).href
  if (needsNode(JSON.stringify(content)) || !isBundledModel(content.model))
    return {
      address: here,
      note: 'It opens wherever meanwhile explore runs with your files, since they are not in the link.',
    }
  const site = document.querySelector<HTMLMetaElement>('meta[name=site]')?.content
  if (site === undefined && ['127.0.0.1', 'localhost'].includes(location.hostname))
    return { address: here, note: "On another machine it opens with: meanwhile explore 'LINK'" }
  const base = baseOf(link)
  const page = base.includes('=') ? '.' : pageOf(base.slice(1))
  return { address: new URL(page + link, site ?? location.href).href, note: '' }
}
