import { expect, it } from 'vitest'
import { parseStudy } from '../../study/files/load-study.ts'
import { lintVariant } from './lint.ts'

async function warnings(caller: string, crashed: string): Promise<string[]> {
  const text = `
title: Shop
system:
  clients: { part: open-clients, rate: 5/s, calls: caller }
  caller: { part: ${caller}, calls: web }
  web: { part: station, work: 10ms, calls: db }
  db: { part: station, work: 10ms }
faults: [{ kind: crash, part: ${crashed}, at: 100s, for: 1s }]`
  const findings = lintVariant(await parseStudy({ name: 'shop', file: 'shop.yaml' }, text), 'no/results/here')
  return findings.filter(({ code }) => code === 'failure-kind').map((one) => one.text)
}

it.each([
  ['retry, retryOn: down', 'web', 'add lost'],
  ['retry, retryOn: down 503', 'web', 'add lost'],
  ['retry, like: envoy, retryOn: down', 'web', 'add lost'],
  ['circuit-breaker, failOn: down refused', 'web', 'add lost'],
  ['retry, retryOn: all but down', 'web', 'also covers the calls in progress'],
  ['retry, retryOn: down lost', 'db', 'web answers that with an error response'],
])('warns of "%s" if %s crashes', async (caller, crashed, text) => {
  expect(await warnings(caller, crashed)).toEqual([expect.stringContaining(text)])
})

it.each([
  ['retry, retryOn: down lost', 'web'],
  ['retry, retryOn: down failed', 'db'],
  ['retry, retryOn: down', 'caller'],
  ['balancer, like: haproxy', 'web'],
  ['hedge', 'web'],
])('does not warn of "%s" if %s crashes', async (caller, crashed) => {
  expect(await warnings(caller, crashed)).toEqual([])
})
