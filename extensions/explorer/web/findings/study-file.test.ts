import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { refuseIdle } from '../../../../experiments/study/factors/stated-values.ts'
import type { Content } from '../catalogue.ts'
import { studyOf } from '../runs/library.ts'
import { studyFile, withoutIdle } from './study-file.ts'
import { asResolved } from '../../../../experiments/study/resolved.ts'

const text = `# Ours
model: queueing/mmc
title: Tills
vary: &levels { servers: [1, 2] }
# Measured in May
fix:
  servers: 3 # at most
run: { horizon: .inf }
also: [*levels]
`

it('keeps the comments of the keys that stay, also beside a new value', () => {
  const content = { title: 'Tills', model: 'queueing/mmc', fix: { servers: 4 }, run: { horizon: Infinity } }
  expect(studyFile(content, text)).toBe(text.replaceAll(/^(vary|also).*\n/gm, '').replace('3', '4'))
})

it('writes out an alias whose anchor is left out', () => {
  const content = { also: [{ servers: [1, 2] }], measure: ['wait'] }
  expect(parse(studyFile(content, text))).toEqual(content)
})

it('leaves out the values that the command line would refuse', async () => {
  const pool = { title: 'Pool', model: 'threads/thread-pool', fix: { load: 'open', clients: 7 } }
  expect(withoutIdle(await studyOf(pool))).toMatchObject({ fix: expect.not.objectContaining({ clients: 7 }) })
  const system = {
    clients: { part: 'open-clients', calls: 'retry' },
    retry: { part: 'retry', backoff: 'exponential', backoffBase: '3s', calls: 'web' },
    web: { part: 'station' },
  }
  const study = await studyOf({ title: 'Once', system, fix: { 'retry.backoff': 'none' } })
  expect(() => refuseIdle(asResolved(study))).toThrow('backoffBase')
  refuseIdle(asResolved(await studyOf(withoutIdle(study) as Content)))
})
