import { writeFileSync } from 'node:fs'
import { Session } from 'node:inspector/promises'
import { expect, it } from 'vitest'
import { loadWholeStudy } from '../../../experiments/study/files/load-study.ts'
import { saveStudy } from '../../../experiments/study/files/saved-study.ts'
import { variedStudy } from '../../../experiments/study/files/varied-study.ts'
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

it.each(['study.yaml', 'study.yaml --set cores=2', 'threads/thread-pool --vary threads=1..6'])(
  'sweep %s reads its study once',
  async (words) => {
    writeFileSync('study.yaml', 'model: threads/thread-pool\nvary: { threads: [1, 2] }\n')
    const short = '--warm-up 1s --horizon 2s --replications 2 --jobs 1 --fresh'
    expect(await countReadings(`sweep ${words} ${short}`.split(' '))).toBe(1)
  },
)

it.each([
  ['threads/thread-pool', { threads: '1..6' }, undefined],
  ['queueing/mmc', { servers: '9,10', arrivalRate: '1/s,2/s' }, ['p99.9Wait', 'meanWait']],
  ['p2p/chord', { nodes: 'log 8..64 factor 2' }, undefined],
])('a one-line sweep of %s has the study that it saves', async (model, vary, metrics) => {
  const varied = await variedStudy(model, { vary, set: {}, metrics })
  saveStudy(model, varied)
  const [swept] = (await varied.resolveIn(model, varied.name)).variants
  const [saved] = (await loadWholeStudy(`${model}/study.yaml`)).variants
  for (const key of ['name', 'file', 'description', 'content', 'points', 'rules', 'fixed', 'design'] as const)
    expect(JSON.stringify(swept!.study[key])).toBe(JSON.stringify(saved!.study[key]))
})
