// Programs that compiled against a release, and so must compile without `meanwhile/strict`.
import { replicate, type Results, simulate, type StudyObject, sweep } from 'meanwhile/experiments'
import type { Metrics, Model, Parameter } from 'meanwhile/models'
import chord from 'meanwhile/models/p2p/chord'
import mmc from 'meanwhile/models/queueing/mmc'
import type { System } from 'meanwhile/parts'

export async function genericHelper<P extends { servers: Parameter }, M extends Metrics>(model: Model<P, M>) {
  return (await sweep({ model, vary: { arrivalRate: [1] } })).estimate('p95Wait', { arrivalRate: 1 })
}

export async function oneVariableForSeveralStudies(): Promise<Results> {
  let found = await sweep({ model: mmc })
  found = await sweep({ model: mmc, vary: { size: [1] }, derive: { servers: 'size' }, metrics: { twice: '2' } })
  found.estimate('meanWait', { size: 1 })
  let own = await sweep({ model: mmc, metrics: { twice: '2' } })
  own = await replicate(mmc)
  await own.chart({ kind: 'line', x: 'servers', y: 'twice' })
  return found
}

export async function wordsInVariables(style: string, study: StudyObject): Promise<void> {
  simulate(chord, { parameters: { style } })
  study.vary = { style: [style] }
  const found = await sweep({ model: 'p2p/chord', vary: study.vary })
  found.estimate(style)
}

export function sumOfCopies(system: System): number {
  let sum = 0
  for (const { copies = 1 } of Object.values(system.parts)) sum += copies
  return sum
}
