import { expect, it } from 'vitest'
import { blocksOf } from '../../docs/markdown.ts'
import { loadPage } from '../../docs/pages.ts'
import { manualIndex } from './index.ts'

it('names only sections that exist, each by an anchor that its page has once', async () => {
  const addresses = [...manualIndex.keys()]
  const names = new Set(addresses.map((address) => address.slice('#docs/'.length, address.indexOf('?'))))
  const pages = await Promise.all([...names].map(loadPage))
  const headings = pages
    .filter((page) => page !== undefined)
    .flatMap(({ name, text }) =>
      blocksOf(text).flatMap((block) => (block.kind === 'heading' ? `#docs/${name}?${block.id}` : [])),
    )
  expect(addresses.filter((address) => headings.filter((one) => one === address).length !== 1)).toEqual([])
})
