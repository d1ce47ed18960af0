import { writeFileSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { runHere, workInScratchFolder } from './testing/run-here.ts'

workInScratchFolder('warnings')
beforeAll(() => {
  writeFileSync(
    'shop.yaml',
    `system:
  clients: { part: open-clients, rate: 2/s, calls: retry }
  retry: { part: retry, retryOn: down, calls: app }
  app: { calls: db, code: "export default () => (process.memoryUsage(), process.availableMemory(), fetch('http://db'))" }
  db: { part: station, work: 100ms }
faults: [{ kind: crash, part: app, at: 10s, for: 10ms }]
run: { warmUp: 5s, horizon: 25s, replications: 3 }`,
  )
})

const until = '--until clients.meanLatency<200ms'

it.each([
  'run',
  'sweep',
  `explain ${until}`,
  `limit ${until} --vary db.servers --smallest`,
  `plan ${until} --at-most 10`,
  `best ${until} --minimise db.servers`,
])('%s warns of what is not simulated, and of a list that misses a failure', async (line) => {
  const [command, ...options] = line.split(' ')
  const { out, err } = await runHere(command!, 'shop.yaml', ...options, '--jobs', '1')
  for (const text of ['process.memoryUsage', 'process.availableMemory', 'add lost']) expect(out + err).toContain(text)
})
