/** What the faults of a network can do to requests, as far as the resolved parameters of a model tell. */
import type { Remark } from '../../framework/metrics/remarks.ts'
import { isInert, isOfMachines, isOfSpeed, type SiteFault } from '../../framework/network/site-fault.ts'

type Values = { readonly [name: string]: unknown }

export const faultsOf = (p: Values): readonly SiteFault[] => (p['network.faults'] ?? []) as readonly SiteFault[]

const delays = (fault: SiteFault): boolean => !isInert(fault) && (fault.kind === 'delay' || isOfSpeed(fault))

const loses = (fault: SiteFault): boolean => !isInert(fault) && !delays(fault)

/** Whether a fault can lose a request or its reply. */
export const faultsLose = (p: Values): boolean => faultsOf(p).some(loses)

/** Whether one can do so from the start, and so belongs to the steady state. */
export const faultsLoseFromStart = (p: Values): boolean => faultsOf(p).some((fault) => loses(fault) && !fault.at)

/** Whether a fault can hold up a request that then succeeds. A connection outlasts all faults but crashes. */
export const faultsDelay = (p: Values): boolean =>
  faultsOf(p).some(
    (fault) => delays(fault) || (p['network.transport'] === 'tcp' && loses(fault) && !isOfMachines(fault)),
  )

/** Warnings for a model whose clients do no work. */
export const slowedClients = (p: Values): Remark[] =>
  faultsOf(p).flatMap(({ kind, role }, i): Remark[] => {
    const text = `faults[${i}] has no effect: it slows the processors of the clients, which do no work. To slow their messages, use a delay.`
    return kind === 'slow' && role === 'clients' ? [{ kind: 'ineffective', subject: `faults[${i}]`, text }] : []
  })
