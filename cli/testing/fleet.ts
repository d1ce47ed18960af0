import type { ChildProcess } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { installedCopy, type InstalledCopy } from './installed-copy.ts'

const study = 'model: faulty/moody\ntitle: fleet\nvary: { work: [30000, 30001] }\nrun: { replications: 40 }\n'

/** A model of the user, which the machines of a fleet have never seen. */
const ownModel = `
import { arrivals, Resource } from 'meanwhile'
import { defineModel, integer } from 'meanwhile/models'
export default defineModel({
  name: 'shop/tills',
  title: 'Tills',
  source: 'Erlang',
  parameters: { tills: integer({ default: 1, unit: 'tills', min: 1, doc: 'Tills.' }) },
  metrics: { meanWait: { unit: 's', doc: 'Mean wait.' } },
  run: { horizon: 100, replications: 3 },
  build(sim, p) {
    const tills = new Resource(sim, { name: 'tills', capacity: p.tills })
    const stream = sim.stream('all')
    arrivals(sim, { rate: 0.8, stream }, () => sim.spawn(tills.serve(stream.exponential(1))))
    return () => ({ meanWait: tills.wait.mean })
  },
})
`

export interface Started {
  readonly child: ChildProcess
  /** What it has written so far. */
  said(): string
  readonly ended: Promise<number | null>
}

/**
 * A fixture for tests of distributed sweeps: an installed copy with a study of 80 runs, `fleet.yaml`, and its results
 * on one machine in `alone`, to compare with. `own.yaml` is a study whose model is a file beside it, and
 * `two.yaml` has that model as one of two variants; the other has a policy in a file.
 */
export interface Fleet extends Omit<InstalledCopy, 'start'> {
  readonly total: number
  start(env: Readonly<Record<string, string>>, ...words: string[]): Started
  /** Path of a file below the working folder. */
  file(...path: string[]): string
  /** Contents of the tables of a results folder. */
  tables(out: string): string[]
  /** Runs that a journal holds. */
  runsIn(...path: string[]): number
}

export function makeFleet(): Fleet {
  const copy = installedCopy()
  copy.write('fleet.yaml', study)
  copy.write('own.ts', ownModel)
  copy.write('own.yaml', 'model: ./own.ts\ntitle: Tills\nvary: { tills: [1, 2] }\n')
  copy.write('shortest.ts', 'export default (job) => job.work')
  const withPolicy = '{ model: parts/station, fix: { station.discipline: ./shortest.ts } }'
  copy.write('two.yaml', `variants: { a: { model: ./own.ts }, b: ${withPolicy} }\nrun: { replications: 3 }\n`)
  const { code, err } = copy.run('sweep', 'fleet.yaml', '--out', 'alone', '--jobs', '2')
  if (code !== 0) throw new Error(err)
  const file = (...path: string[]): string => join(copy.folder, ...path)
  return {
    ...copy,
    total: 80,
    start: (env, ...words) => started(copy.startWith(env, ...words)),
    file,
    tables: (out) => ['runs.csv', 'summary.csv'].map((name) => readFileSync(file(out, name), 'utf8')),
    runsIn: (...path) =>
      existsSync(file(...path)) ? readFileSync(file(...path), 'utf8').split('\n{"id":').length - 1 : 0,
  }
}

/** Collects what a command writes and how it ends. */
export function started(child: ChildProcess): Started {
  let text = ''
  for (const stream of [child.stdout!, child.stderr!]) stream.on('data', (data: Buffer) => (text += data.toString()))
  return { child, said: () => text, ended: new Promise((resolve) => child.on('close', resolve)) }
}

export async function until(holds: () => boolean, what = 'it holds'): Promise<void> {
  for (const deadline = Date.now() + 40_000; !holds(); await setTimeout(20)) {
    if (Date.now() > deadline) throw new Error(`Waited 40 s in vain until ${what}.`)
  }
}
