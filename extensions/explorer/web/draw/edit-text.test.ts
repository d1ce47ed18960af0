import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { withName, withNewPart } from './edit-parts.ts'
import { withCall, withFixed, withoutPart, withPart, withValueOf } from './edit-text.ts'
import { balancer } from './items.ts'

/** Comments, spaces and words that nobody who draws has anything to do with. */
const text = `# How it began
title:   Shop   # ours
description: >-
  Folded
  by hand.
system:
  clients:   { part: open-clients,   rate: 50/s, calls: web } # many
  # The servers
  web:
    part: station   # slow
    # until May
    calls:
      - { to: database, share: 25% }   # some
  # What they ask
  database:  { part: station, servers: 8 }

vary: { web.servers: [1,2] }   # both
claims: [{ claim: web.servers matter, expect: "clients.success[web.servers == 2] > 0.9" }]
`

/** Lines of the first text that are not in the second, and the other way round. */
const differences = (now: string): [string[], string[]] => {
  const before = text.split('\n')
  const after = now.split('\n')
  return [before.filter((line) => !after.includes(line)), after.filter((line) => !before.includes(line))]
}

it('changes the part alone that is changed, and keeps its comments', () => {
  expect(differences(withValueOf(text, 'database', 'work', 'erlang(4, 5ms)'))).toEqual([
    ['  database:  { part: station, servers: 8 }'],
    ['  database:  { part: station, servers: 8, work: "erlang(4, 5ms)" }'],
  ])
  expect(differences(withValueOf(text, 'web', 'servers', 2))).toEqual([
    ['    part: station   # slow', '      - { to: database, share: 25% }   # some'],
    ['    part: station # slow', '      - { to: database, share: 25% } # some', '    servers: 2'],
  ])
  expect(differences(withCall(text, 'clients', 'database'))[1]).toEqual([
    '  clients:   { part: open-clients, rate: 50/s, calls: [ web, database ] } # many',
  ])
})

it('adds a part on a line of its own, and takes it and the calls to it away again', () => {
  const more = withCall(withPart(text, 'cache', { part: 'cache', calls: 'database' }), 'web', 'cache')
  expect(more).toContain('servers: 8 }\n  cache: { part: cache, calls: database }\n\nvary')
  expect(parse(more).system.web.calls).toEqual([{ to: 'database', share: '25%' }, 'cache'])
  const less = withoutPart(more, 'cache')
  expect(parse(less)).toEqual(parse(text))
  expect(less).toContain('  # What they ask\n  database:  { part: station, servers: 8 }\n\nvary')
})

it('closes the gap that a part leaves', () => {
  expect(withoutPart(withoutPart(text, 'web'), 'database')).toContain('rate: 50/s } # many')
  expect(withoutPart(text, 'web')).toContain('rate: 50/s, calls: database } # many\n  # The servers\n  # What they ask')
})

it('renames a part wherever it is meant, and nothing else', () => {
  const shop = withName(text, 'web', 'shop', [])
  expect(differences(shop)[1]).toEqual([
    '  clients:   { part: open-clients,   rate: 50/s, calls: shop } # many',
    '  shop:',
    'vary: { shop.servers: [1,2] }   # both',
    'claims: [{ claim: web.servers matter, expect: "clients.success[shop.servers == 2] > 0.9" }]',
  ])
  const station =
    'system: { station: { part: station }, scaler: { part: autoscaler, scales: station } }\nfaults: [{ part: station }]\n'
  expect(withName(station, 'station', 'web', ['scales'])).toBe(
    'system: { web: { part: station }, scaler: { part: autoscaler, scales: web } }\nfaults: [{ part: web }]\n',
  )
})

it('keeps the share of a call when a part is put in its way', () => {
  const { system } = parse(withNewPart(text, balancer, { name: 'database', isChosen: true }).text)
  expect([system.web.calls, system.loadBalancer.calls]).toEqual([[{ to: 'loadBalancer', share: '25%' }], 'database'])
})

it('changes what the study fixes where it is fixed', () => {
  const fixed = `${text}fix: { web.servers: 3 } # for now\n`
  expect(differences(withValueOf(fixed, 'web', 'servers', '4'))[1]).toEqual(['fix: { web.servers: 4 } # for now'])
  expect(withFixed(text, 'intensity', 2)).toBe(`${text}fix: { intensity: 2 }\n`)
})
