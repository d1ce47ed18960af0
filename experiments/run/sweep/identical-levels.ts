/** Finds the factors of a sweep that have changed nothing. The records show this, so it needs no declaration of the model. */
import type { Factor, RunRecord } from '../../../analysis/record.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'

/** A warning for each factor whose levels all give the same runs. Factors that move together count as one. */
export function identicalLevels(factors: readonly Factor[], runs: readonly RunRecord[]): string[] {
  const axes = [...Map.groupBy(factors, ({ name, follows }) => follows ?? name).values()]
  return axes.flatMap((axis) => {
    const others = factors.filter((factor) => !axis.includes(factor))
    if (!areIdentical(runs, others)) return []
    const names = axis.map(({ name }) => name).join(' and ')
    return `All levels of ${names} give identical runs. The factor has no effect at these settings.`
  })
}

/** Whether some runs share their replication and their levels of the given factors, and all such runs are equal. */
function areIdentical(runs: readonly RunRecord[], held: readonly Factor[]): boolean {
  const firsts = new Map<string, RunRecord>()
  let hasPairs = false
  for (const run of runs) {
    if (run.stop === 'error') continue
    const key = JSON.stringify([run.replication, held.map(({ name }) => run.parameters[name])])
    const first = getOrInsert(firsts, key, () => run)
    if (first.point === run.point) continue
    if (!areEqual(first, run)) return false
    hasPairs = true
  }
  return hasPairs
}

const areEqual = (one: RunRecord, other: RunRecord): boolean =>
  one.fingerprint === other.fingerprint &&
  Object.keys({ ...one.responses, ...other.responses }).every((name) =>
    Object.is(one.responses[name], other.responses[name]),
  )
