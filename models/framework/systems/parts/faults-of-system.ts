import type { Simulation } from '../../../../engine/index.ts'
import { faultsIn } from '../../parameters/faults/parameter.ts'
import {
  type FaultList,
  ofAnyCalled,
  ofParts,
  type PartFault,
  withCopiesNamed,
} from '../../parameters/faults/part-faults.ts'
import type { Metric } from '../../metrics/metric.ts'
import { isInert } from '../../network/site-fault.ts'
import type { ModelNetwork } from '../../network/network.ts'
import type { Parameter } from '../../parameters/parameter.ts'
import { amount } from '../../parameters/quantities.ts'
import type { Remark } from '../../metrics/remarks.ts'
import { onRunEnd } from '../../metrics/run-end.ts'
import type { Copies } from '../calls/copies.ts'
import { Faults, type Faulty } from './faults.ts'
import type { Values } from '../../model/load.ts'
import type { SystemPart } from './system-parts.ts'
import { toDigits } from '../../values/numbers.ts'

/**
 * The faults of a system as a parameter. Its `parse` reads and checks a list from a study file, or text on one line.
 * @param list its default: the faults in the description of the system
 */
export function faultsOf(parts: readonly SystemPart[], list: FaultList = 'none'): Parameter<readonly PartFault[]> {
  const sufferers = parts.map(
    ({ name, zones, scaling, isRole, given: { copies }, kind: { isCalled = true, suffers = [] } }) => {
      return [
        name,
        {
          kinds: [...(isCalled ? ofAnyCalled : []), ...suffers],
          hasCopies: copies !== undefined,
          zones,
          isPlaced: isRole && zones.length === 0,
          isScaled: scaling !== undefined,
        },
      ] as const
    },
  )
  return faultsIn(ofParts(new Map(sufferers)), {
    default: typeof list === 'string' ? list : JSON.stringify(list),
    doc: 'Faults to inject into the parts (crashes, slowdowns, load spikes and so on), and when.',
  })
}

const intensity = amount(
  1,
  '1',
  'Fault intensity: multiplies the duration of scheduled faults and the frequency of recurring ones; 0: no faults.',
)

const recovery: Metric = {
  unit: 's',
  doc: 'Time that this component needs to clear its backlog after the last injected fault ends: until it has no more requests in progress than before the first fault. If it never does, the time until the run ends.',
}

/** The faults of a design point in the order of its list: none at intensity 0. */
export const listedFaults = (p: Values): readonly PartFault[] =>
  p['intensity'] === 0 ? [] : ((p['faults'] ?? []) as readonly PartFault[])

/** The listed faults that happen, with their `hosts` as the names of copies. */
export function activeFaults(p: Values): { readonly faults: readonly PartFault[]; readonly intensity: number } {
  const faults = listedFaults(p).filter((fault) => !isInert(fault))
  return { faults: faults.map(withCopiesNamed), intensity: Number(p['intensity'] ?? 1) }
}

/**
 * What faults add to the model of a system.
 * @param list those of its description
 */
export function addedByFaults(parts: readonly SystemPart[], list: FaultList) {
  // Controllers have no jobs.
  const measured = parts.flatMap(({ name, kind }) => (kind.isCalled !== false || kind.calls !== 'nobody' ? name : []))
  return {
    parameters: { faults: faultsOf(parts, list), intensity },
    metrics: Object.fromEntries(measured.map((name) => [`${name}.recovery`, recovery])),
    check: (p: Values) => missingCopy(p['faults'] as readonly PartFault[], parts, p),
    /**
     * Injects them into a run.
     * @returns a function that reads the metrics
     */
    begin(
      sim: Simulation,
      made: readonly (Faulty | Copies)[],
      p: Values,
      network?: ModelNetwork,
    ): () => Record<string, number | undefined> {
      const injector = new Faults(sim, made)
      injector.install(p['faults'] as readonly PartFault[], { intensity: p['intensity'] as number })
      network?.watchFaults(injector.recoveries)
      const remarks = (): Remark[] =>
        measured.flatMap((name) => (injector.isRecovering(name) ? unrecovered(name, injector.recovery(name)!) : []))
      onRunEnd(sim, { remarks })
      return () => Object.fromEntries(measured.map((name) => [`${name}.recovery`, injector.recovery(name)]))
    },
  }
}

/** @param since the time from the end of the last fault to that of the run, s */
function unrecovered(part: string, since: number): Remark {
  const text = `${part} has not recovered by the end of the run: its recovery takes more than ${toDigits(since, 3)} s, if it happens at all.`
  return { kind: 'unrecovered', subject: `${part}.recovery`, text }
}

/** What is wrong with faults of copies by number, once it is known how many there are. */
function missingCopy(faults: readonly PartFault[], parts: readonly SystemPart[], p: Values): string | undefined {
  for (const [index, fault] of faults.entries())
    for (const name of withCopiesNamed(fault).parts) {
      const [, pool = '', copy] = /^(.*)\.(\d+)$/.exec(name) ?? []
      const copies = p[`${pool}.copies`] as number
      const mayGrow =
        parts.some(({ given }) => given['scales'] === pool) ||
        faults.some((one) => one.kind === 'rollout' && one.parts.includes(pool))
      if (!(Number(copy) > copies) || mayGrow) continue
      const named = fault.hosts === undefined ? name : `the host ${Number(copy) - 1} of ${pool}, counted from 0`
      return `faults[${index}] names ${named}, but ${pool}.copies = ${copies}.`
    }
  return undefined
}
