import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { settingOf } from '../setting/use-setting.ts'
import { withDurationsTimes, withFault, withFaultValue, withoutFault } from './edit-faults.ts'
import { beginning } from './items.ts'
import { newFault, offered } from './new-fault.ts'
import { readText } from './read-text.ts'
import { withoutPartAndUses } from './edit-parts.ts'

const crash = { kind: 'crash', part: 'web', at: '1s' } as const
const text = `system:
  clients: { part: open-clients, calls: web }
  web: { part: station, calls: db }
  db: { part: station } # ours
# How long
run: { horizon: 9s }
`

it('adds, changes and removes faults, and leaves the rest of the file', () => {
  const two = withFaultValue(withFault(withFault(text, crash), { ...crash, part: 'db' }), 1, 'for', '2s')
  expect(two).toBe(
    text.replace(
      '# How long',
      'faults:\n  - { kind: crash, part: web, at: 1s }\n  - { kind: crash, part: db, at: 1s, for: 2s }\n# How long',
    ),
  )
  expect(withoutFault(two, 1)).toBe(withFault(text, crash))
  expect(withoutFault(withoutFault(two, 0), 0)).toBe(text)
})

it.each(['none', '[]', '[{ kind: fail, part: db }]', '\n- kind: fail\n  part: db'])('adds a fault to %j', (list) => {
  const given = `${text}faults: ${list}\ntitle: Shop\n`
  const more = withFault(given, crash)
  const { faults, title } = parse(more)
  expect([faults.at(-1), faults.length, title]).toEqual([crash, list.includes('fail') ? 2 : 1, 'Shop'])
  if (faults.length === 2) expect(parse(withoutFault(more, 0)).faults).toEqual([crash])
})

it('keeps the key for a study that varies the intensity', () => {
  const varied = `${withFault(text, crash)}vary: { intensity: [1, 2] }\n`
  expect(parse(withoutFault(varied, 0)).faults).toBe('none')
})

it('removes the faults and fixed values of a part with it', () => {
  const both = withFault(withFault(text, { kind: 'fail', parts: ['web', 'db'] }), { ...crash, part: 'db' })
  const { faults, fix } = parse(withoutPartAndUses(`${both}fix: { db.servers: 2, web.servers: 3 }\n`, 'db'))
  expect([faults, fix]).toEqual([[{ kind: 'fail', parts: ['web'] }], { 'web.servers': 3 }])
})

it('offers faults that the system accepts, one after the other within the run', async () => {
  const kinds = Object.keys(offered) as (keyof typeof offered)[]
  const all = kinds.reduce(
    (left, kind) => withFault(left, newFault(readText(left), kind, { warmUp: 10, horizon: 120 })!),
    beginning,
  )
  expect(parse(all).faults.slice(0, 4)).toEqual([
    { kind: 'slow', part: 'webServers', by: 10, at: '30s', for: '10s' },
    { kind: 'crash', part: 'webServers', at: '50s', for: '10s' },
    { kind: 'partition', part: 'webServers', at: '70s', for: '10s' },
    { kind: 'load', part: 'clients', by: 3, at: '90s', for: '10s' },
  ])
  await expect(settingOf(parse(all))).resolves.toBeDefined()
})

it('shortens faults where they are written', () => {
  const text = 'faults:\n  - { kind: crash, for: 1min }\n'
  expect(withDurationsTimes(text, [{ kind: 'crash', for: '1min' }], 0.1)).toBe(text.replace('1min', '6s'))
})
