import { expect, it } from 'vitest'
import { linkTo, readLink } from '../../../experiments/study/study-link.ts'
import { pageAt, siteOf } from './site.ts'
import { baseOf, linkToView, viewInLink } from './view-link.ts'

it('writes a view so that people can read it', () => {
  expect(linkToView('#systems/retry-storm', { set: { 'clients.rate': '80/s' } })).toBe(
    '#systems/retry-storm?clients.rate=80/s',
  )
  expect(linkToView('#queueing/mmc', { set: {} })).toBe('#queueing/mmc')
})

it('brings back a view and its study, whatever their values hold', async () => {
  const view = {
    set: { replication: '3', work: 'uniform(1ms, 2ms) & 5%?#=' },
    kept: {},
    chart: { x: ['a&b'] },
    replication: 2,
  }
  const link = new URL(linkToView(linkTo({ title: 'Mine' }), view), 'http://localhost').hash
  expect(viewInLink(link)).toEqual(view)
  expect([await readLink(link), await readLink(baseOf(link))]).toEqual([{ title: 'Mine' }, { title: 'Mine' }])
})

it.each(['servers', 'a=%E0%A4', '@kept=%7B%22a', '@kept=[1]', '@kept={"a":{}}', '@replication=-1'])(
  'notices the damage in ?%s',
  (query) => expect(viewInLink(`#queueing/mmc?${query}`)).toBeUndefined(),
)

it('takes a site for a folder, and only on the web', () => {
  for (const given of ['https://example.org/sim', 'https://example.org/sim/', 'https://example.org/sim/index.html#x'])
    expect(siteOf(given).href).toBe('https://example.org/sim/')
  for (const given of ['example.org', 'javascript:alert(1)', 'https://me:secret@example.org'])
    expect(() => siteOf(given)).toThrow('expected the address of the published explorer')
})

it('writes the address of a site into a page as text', () => {
  expect(pageAt(siteOf("https://example.org/a$&'b"), '<head></head>')).toMatch(
    /^<head><meta name="site" content="https:\/\/example\.org\/a\$&[#\w]+;/,
  )
})
