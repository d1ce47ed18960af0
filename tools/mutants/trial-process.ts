// The child process of trial.ts, which gets one compiled model at a time. Without `unchanged`, it is the original: the
// process times its tests and claims. Otherwise it is a mutant, and the answer says whether one of them catches it.
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import type { Claims } from '../../models/framework/model/claims/claim.ts'
import { isRare } from '../../models/framework/model/claims/check-claim.ts'
import type { Model } from '../../models/framework/model/definition.ts'
import { disagrees, firstGlimpse } from './claim-looks.ts'
import { collectedTests } from './collected-tests.ts'
import type { Answer, Question, Unchanged } from './trial.ts'
import { messageOf } from '../../analysis/errors.ts'

interface Loaded {
  readonly model: Model
  readonly loadClaims: () => Promise<Claims>
  readonly loadTests: () => Promise<void>
  readonly loadTheory: () => Promise<void>
}

/** A claim about a rare event has no runs to compare, and would take long for each mutant. */
const claimsOfMeans = async ({ loadClaims }: Loaded): Promise<Claims> =>
  (await loadClaims()).filter((claim) => !isRare(claim))

/** A test of a mutant that takes this many times as long as with the original counts as endless. */
const patience = 10

const watch = new Worker(join(import.meta.dirname, 'trial-limit.js'))

/** The process ends once it has taken more CPU time, in ms. */
function limit(most: number): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
  watch.postMessage(most)
}

process.on('message', (question: Question) => void answer(question))

async function answer({ text, unchanged, leeway = Infinity }: Question): Promise<void> {
  /** @param cost the CPU time that the next test or claim takes with the original, ms */
  const allowCpuFor = (cost: number): void => limit(process.cpuUsage().user / 1000 + patience * cost + leeway)
  const found = await (unchanged === undefined ? measure(text) : tryMutant(text, unchanged, allowCpuFor))
  limit(Infinity)
  process.send!(found)
}

const load = async (text: string): Promise<Loaded> =>
  (await import(
    `data:text/javascript;base64,${Buffer.from(`${text}\n//# sourceURL=model`).toString('base64')}`
  )) as Loaded

/** The tests of the model, and then those that ask whether its claims, its theory and its laws say the same. */
const testsOf = ({ loadTests, loadTheory }: Loaded): (() => Promise<readonly (() => unknown)[]>)[] =>
  [loadTests, loadTheory].map((define) => async () => {
    collectedTests()
    await define()
    return collectedTests()
  })

/** CPU time of something, ms: others may use the machine meanwhile. */
async function timed<T>(work: () => T): Promise<{ value: Awaited<T>; cost: number }> {
  const before = process.cpuUsage()
  const value = await work()
  const { user, system } = process.cpuUsage(before)
  return { value, cost: (user + system) / 1000 }
}

async function measure(text: string): Promise<Answer> {
  try {
    const start = await timed(() => load(text))
    const loaded = start.value
    const tests: number[][] = []
    for (const collect of testsOf(loaded)) {
      const costs: number[] = []
      for (const test of await collect()) costs.push((await timed(test)).cost)
      tests.push(costs)
    }
    const claims = []
    for (const claim of await claimsOfMeans(loaded)) {
      const { value, cost } = await timed(() => firstGlimpse(loaded.model, claim))
      claims.push({ ...value, cost: cost / value.share })
    }
    return { unchanged: { load: start.cost, tests, claims } }
  } catch (error) {
    return { problem: messageOf(error) }
  }
}

/** Quick ones first. */
const byCost = (costs: readonly number[]): number[] => costs.map((_, at) => at).sort((a, b) => costs[a]! - costs[b]!)

async function tryMutant(text: string, unchanged: Unchanged, expect: (cost: number) => void): Promise<Answer> {
  let loaded
  try {
    expect(unchanged.load)
    loaded = await load(text)
    for (const [group, collect] of testsOf(loaded).entries()) {
      const costs = unchanged.tests[group]!
      const tests = await collect()
      if (tests.length !== costs.length) return { noticed: 'test' }
      for (const at of byCost(costs)) {
        expect(costs[at]!)
        await tests[at]!()
      }
    }
  } catch {
    return { noticed: 'test' }
  }
  try {
    const claims = await claimsOfMeans(loaded)
    for (const at of byCost(unchanged.claims.map(({ cost }) => cost))) {
      const before = unchanged.claims[at]!
      if (disagrees(loaded.model, claims[at]!, before, () => expect(before.cost))) return { noticed: 'claim' }
    }
  } catch {
    return { noticed: 'claim' }
  }
  return { noticed: 'nobody' }
}
