import { delimiter, join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { askChromium, askNode, chromium, oneScript } from '../../.ci/other-engines.ts'
import { referenceRun, type Evidence } from './reference-run.ts'

/** Other runtimes, such as Bun, to hold against this one: paths of executables, separated as in PATH. */
const otherRuntimes = (process.env['MEANWHILE_NODE'] ?? '').split(delimiter).filter((path) => path !== '')

/** The engine and the reference workload as one script that defines `reference`. */
let script: string
/** What this process finds. */
let here: Evidence

beforeAll(async () => {
  here = referenceRun('ladder')
  script = await oneScript(join(import.meta.dirname, 'reference-run.ts'), 'reference')
}, 120_000)

/** The evidence with each event list. */
const question = "['ladder', 'heap'].map((list) => reference.referenceRun(list))"

describe('equal seeds give equal bits', () => {
  it('in a workload that does something', () => {
    expect(here.events).toBeGreaterThan(10_000)
    expect(Object.keys(here.trajectories)).toEqual(['queue', 'preemption', 'races', 'links'])
    const digests = [...Object.values(here.trajectories), ...Object.values(here.draws)]
    expect(new Set(digests).size).toBe(digests.length)
  })

  it('with either event list', () => {
    expect(referenceRun('heap')).toEqual(here)
  })

  it('on this Node as one script', () => {
    expect(askNode(process.execPath, script, question)).toEqual([here, here])
  })

  it.each(otherRuntimes)('on the runtime at %s, with either event list', (node) => {
    expect(askNode(node, script, question)).toEqual([here, here])
  })

  it('in headless Chromium, with either event list', { tags: 'long' }, async (test) => {
    if (chromium === undefined) return test.skip('no Chromium on the PATH')
    expect(await askChromium(chromium, script, question)).toEqual([here, here])
  })
})
