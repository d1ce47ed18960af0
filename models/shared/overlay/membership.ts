import type { RandomStream, Simulation } from '../../../engine/index.ts'
import type { RunningParameters } from './parameters.ts'
import type { Roster } from './roster.ts'

/** Who takes part and for how long. */
export type MembershipParameters = Pick<RunningParameters, 'nodes' | 'churn' | 'lifetime' | 'downtime' | 'joinPhase'>

type FailureParameters = Pick<RunningParameters, 'nodes' | 'failedFraction'>

/** What an overlay does when a node comes or goes. */
export interface Entrance {
  /** A node joins by the protocol; its number, or -1 when it finds no way in. */
  join(): number
  /** A node is gone; nobody is told. */
  leave(node: number): void
}

/** Share of the time that a host is up: E[lifetime] / (E[lifetime] + E[downtime]), one without churn or for an infinite lifetime. */
export function shareUp(p: Pick<MembershipParameters, 'churn' | 'lifetime' | 'downtime'>): number {
  if (!p.churn || p.lifetime.mean === Infinity) return 1
  return p.lifetime.mean / (p.lifetime.mean + p.downtime.mean)
}

/** Mean number of living nodes in the long run: hosts are up and down in turns. */
export function livingNodes(p: RunningParameters): number | undefined {
  return p.protocol === 'running' && p.joinPhase === 0 ? p.nodes * shareUp(p) : undefined
}

/** Whether nodes come or go, so that tables lag behind. */
export function changing(p: RunningParameters): boolean {
  return p.protocol === 'running' && (p.churn || p.joinPhase > 0)
}

/** Nodes that fail: the nearest whole number to the fraction. */
export function failedNodes({ nodes, failedFraction }: FailureParameters): number {
  return Math.round(nodes * failedFraction)
}

/** Refuses failures that leave nobody to look anything up. */
export function failureProblem(p: FailureParameters): string | undefined {
  if (failedNodes(p) < p.nodes) return undefined
  return `failedFraction = ${p.failedFraction} of ${p.nodes} nodes leaves nobody alive; lower it.`
}

/**
 * Time-outs of a lookup, and share of lookups that end wrongly: none on complete tables without dead nodes, for who is not the
 * closest knows somebody closer.
 */
export function noneIfAllLive(p: RunningParameters): 0 | undefined {
  return failedNodes(p) === 0 && !changing(p) ? 0 : undefined
}

/** 1 for each node that has failed, each equally likely. */
export function failures(sim: Simulation, p: FailureParameters): Uint8Array {
  const failed = new Uint8Array(p.nodes)
  const count = failedNodes(p)
  if (count > 0) for (const node of sim.stream('failures').sampleIndices(p.nodes, count)) failed[node] = 1
  return failed
}

/** A random node that has not failed. @param failed 1 for each node that has */
export function anyoneAlive(failed: Uint8Array, stream: RandomStream): number {
  for (;;) {
    const node = stream.integer(0, failed.length - 1)
    if (failed[node] === 0) return node
  }
}

/** Nodes with complete tables at the start: those up on average, or one whom the others join one after the other. */
export function presentAtStart(p: MembershipParameters): number {
  return p.joinPhase > 0 ? 1 : Math.max(1, Math.round(p.nodes * shareUp(p)))
}

/**
 * Lets the hosts of an overlay come and go. Each is up for a lifetime and down for a downtime, in turns; who comes back is a
 * new node with a new id. Those present at the start begin a lifetime then, the others a downtime. In a join phase nobody is
 * present but one, and the others come at equal intervals. The last node stays for another lifetime.
 */
export function admit(sim: Simulation, roster: Roster, p: MembershipParameters, entrance: Entrance): void {
  const lifetimes = sim.stream('lifetimes')
  const downtimes = sim.stream('downtimes')
  const up = (node: number): void => {
    if (p.churn) sim.schedule(p.lifetime.sample(lifetimes), () => end(node))
  }
  const end = (node: number): void => {
    if (roster.size === 1) return up(node)
    entrance.leave(node)
    down()
  }
  const down = (): void => {
    sim.schedule(p.downtime.sample(downtimes), begin)
  }
  const begin = (): void => {
    const node = entrance.join()
    if (node >= 0) up(node)
    else if (p.churn) down()
  }
  const present = presentAtStart(p)
  for (let node = 0; node < present; node++) up(node)
  for (let host = present; host < p.nodes; host++) {
    if (p.joinPhase > 0) sim.schedule((host / p.nodes) * p.joinPhase, begin)
    else down()
  }
}
