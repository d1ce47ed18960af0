import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { linkTo, readLink, textInLink } from '../../../experiments/study/study-link.ts'
import { findShown } from './find-shown.ts'

const folder = mkdtempSync(join(tmpdir(), 'shown-'))
afterAll(() => rmSync(folder, { recursive: true }))

it('brings a system to the page as it was written', async () => {
  const text = `title: Shop # ours
system:
  clients: { part: open-clients, calls: web }
  # Until May
  web: { part: station }
`
  writeFileSync(join(folder, 'shop.yaml'), text)
  const { place } = await findShown(join(folder, 'shop.yaml'))
  expect(textInLink(place)).toBe(text)
  expect(await readLink(place)).toEqual({
    title: 'Shop',
    system: { clients: { part: 'open-clients', calls: 'web' }, web: { part: 'station' } },
  })
  expect(await readLink(place.slice(0, -9))).toBeUndefined()
})

it('opens a link that was copied from the page, of a study and of a drawing, and no part of one', async () => {
  const study = { title: 'Load', model: 'queueing/mmc' }
  for (const link of [linkTo(study), linkTo('title: Shop\n', 'drawing')])
    expect(await findShown(`http://127.0.0.1:8080/${link}`)).toEqual({ place: link })
  expect(await findShown('https://example.org/page/#queueing/mmc')).toEqual({ place: '#queueing/mmc' })
  await expect(findShown(`http://127.0.0.1:8080/${linkTo(study).slice(0, -9)}`)).rejects.toThrow('copy all of it')
})
