import { describe, expect, it } from 'vitest'
import { Simulation, laws } from '../../../engine/index.ts'
import { AggressiveRunning } from './aggressive.ts'
import { Ring, evenIds, exponentBelow, idBits, idSpace } from './ring.ts'

/** A ring that has grown from one node, before any round of stabilisation. */
function grown(nodes: number) {
  const sim = new Simulation({ seed: 'grown' })
  const rounds = { stabilisePeriod: laws.uniform(15, 45), fingerRounds: 1, fingersPerRound: 1 }
  const p = { successors: 4, ...rounds, headerBytes: 1, entryBytes: 0 }
  const running = new AggressiveRunning(sim, new Ring(evenIds(1), nodes), nodes, p)
  for (let node = 1; node < nodes; node++) running.join()
  return { sim, running }
}

/** Nodes whose successor, predecessor or any finger is not the one that the ids of the live nodes give. */
function wrongTables(running: AggressiveRunning): number[] {
  const { roster } = running
  return Array.from(roster.present()).filter((node) => {
    const after = (span: number): number => roster.atOrAfter((running.idOf(node) + span) % idSpace)
    for (let exponent = idBits - 1; exponent > exponentBelow(running.successorDistance(node)); exponent--) {
      const finger = running.finger(node, exponent)
      if (finger !== undefined && finger !== after(2 ** exponent)) return true
    }
    return running.successor(node, 1) !== after(1) || running.predecessor(node) !== roster.before(running.idOf(node))
  })
}

describe('aggressive joins', () => {
  it.each([2, 3, 5, 20, 500])('leave all successors, predecessors and fingers of %i nodes correct', (nodes) => {
    expect(wrongTables(grown(nodes).running)).toEqual([])
  })

  it('cost messages in proportion to log n each', () => {
    const [few, many] = [128, 2048].map((nodes) => {
      const { sim, running } = grown(nodes)
      sim.run(1)
      return running.traffic.maintenance / Math.log2(nodes)
    })
    // With log^2 n the ratio would be 11/7.
    expect(many! / few!).toBeLessThan(1.3)
  })

  it('go round nodes that have left, and the rounds repair the rest', () => {
    const { sim, running } = grown(60)
    for (let node = 0; node < 60; node += 3) running.leave(node)
    for (let i = 0; i < 40; i++) running.join()
    sim.run(1500)
    expect(wrongTables(running)).toEqual([])
  })
})
