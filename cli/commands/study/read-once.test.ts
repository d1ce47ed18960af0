import { writeFileSync } from 'node:fs'
import { Session } from 'node:inspector/promises'
import { beforeEach, expect, it } from 'vitest'
import { bundledStudies } from '../../../experiments/study/files/bundled.ts'
import { loadWholeStudy } from '../../../experiments/study/files/load-study.ts'
import { saveStudy } from '../../../experiments/study/files/saved-study.ts'
import { studyToSweep } from '../../../experiments/study/files/study-to-sweep.ts'
import { missesScenario } from '../../../experiments/study/run-settings/default-windows.ts'
import { runHere, workInScratchFolder } from '../../testing/run-here.ts'

workInScratchFolder('read-once')

/**
 * Runs a command, and counts the calls of `makePoints`, a step of each `readStudy`, by V8's coverage. V8 would count each
 * `await` of `readStudy` itself as a call.
 */
async function countReadings(words: readonly string[]): Promise<number | undefined> {
  const session = new Session()
  session.connect()
  try {
    await session.post('Profiler.enable')
    await session.post('Profiler.startPreciseCoverage', { callCount: true })
    const { code, err } = await runHere(...words)
    expect(code, `It printed: ${err}`).toBe(0)
    const { result } = await session.post('Profiler.takePreciseCoverage')
    const functions = result.flatMap((script) => script.functions)
    return functions.find(({ functionName }) => functionName === 'makePoints')?.ranges[0]!.count
  } finally {
    session.disconnect()
  }
}

const chart = 'charts: [{ id: latency, kind: line, x: threads, y: p95Latency }]'
const files = {
  'study.yaml': 'model: threads/thread-pool\nvary: { threads: [1, 2] }\n',
  'charted.yaml': `model: threads/thread-pool\nvary: { threads: [1, 2] }\n${chart}\n`,
  'system.yaml': `system:
  clients: { part: open-clients, rate: 10/s, calls: web }
  web: { part: station, work: 20ms }
`,
  'variants.yaml': `model: threads/thread-pool\nvariants: { one: { fix: { cores: 1 } }, two: { fix: { cores: 2 } } }\n`,
}
beforeEach(() => Object.entries(files).forEach(([name, text]) => writeFileSync(name, text)))

it.each([
  ['study.yaml', 1],
  ['study.yaml --set cores=2', 1],
  ['threads/thread-pool --vary threads=1..6', 1],
  ['study.yaml --vary threads=1..3', 1],
  ['charted.yaml --vary threads=1..3', 1],
  ['charted.yaml --vary cores=1,2', 1],
  ['system.yaml --vary web.servers=1,2', 1],
  ['variants.yaml --vary threads=1,2', 2],
])('sweep %s reads each of its %d variants once', async (words, variants) => {
  const short = '--warm-up 1s --horizon 2s --replications 2 --jobs 1 --fresh'
  expect(await countReadings(`sweep ${words} ${short}`.split(' '))).toBe(variants)
})

it.each(['rpc/retries', 'rpc/retries --vary requestLoss=0,0.1'])(
  'sweep %s with a scenario reads its study once',
  async (words) => {
    const scenario = '--set outageStart=5min outageLength=10s --plan --no-pilot'
    expect(await countReadings(`sweep ${words} ${scenario}`.split(' '))).toBe(1)
  },
)

it.each([
  ['threads/thread-pool', { threads: '1..6' }, undefined],
  ['queueing/mmc', { servers: '9,10', arrivalRate: '1/s,2/s' }, ['p99.9Wait', 'meanWait']],
  ['p2p/chord', { nodes: 'log 8..64 factor 2' }, undefined],
  ['charted.yaml', { threads: '1..3' }, undefined],
  ['charted.yaml', { cores: '1,2' }, undefined],
  ['system.yaml', { 'web.servers': '1,2' }, undefined],
  ['variants.yaml', { threads: '1,2' }, undefined],
  ['systems/retry-storm', { 'clients.rate': '10/s,20/s' }, undefined],
])('a one-line sweep of %s over %j has the study that it saves', async (target, vary, metrics) => {
  const swept = await studyToSweep(target, { vary, set: {}, metrics })
  saveStudy(swept.out, swept.toSave!)
  const saved = await loadWholeStudy(`${swept.out}/study.yaml`)
  expect(JSON.stringify(swept.description)).toBe(JSON.stringify(saved.description))
  for (const [i, { study }] of saved.variants.entries())
    for (const key of ['name', 'file', 'description', 'content', 'points', 'rules', 'fixed', 'design'] as const)
      expect(JSON.stringify(swept.variants[i]!.study[key])).toBe(JSON.stringify(study[key]))
})

// `resolveStudy` relies on this, so that it need not read a study without the user's settings too.
it('only a bundled study with faults has a window that misses its scenario', { tags: 'long' }, async () => {
  for (const { name } of bundledStudies()) {
    const { source, variants } = await loadWholeStudy(name)
    const { faults, variants: named } = source.content as { faults?: unknown; variants?: unknown }
    if ((faults ?? named) === undefined) expect(missesScenario(variants[0]!.study), `The study ${name}`).toBe(false)
  }
})
