import type { Service } from '../../systems/calls/service.ts'

/** Which write of each key every node has: of two, the one that began later counts. */
export class Versions {
  private readonly byNode = new Map<Service, Map<number, number>>()
  private readonly answered = new Map<number, number>()
  private count = 0

  /** A number for a write that begins. */
  next(): number {
    return ++this.count
  }

  /** A node has a write. */
  put(node: Service, key: number, version: number): void {
    let keys = this.byNode.get(node)
    if (keys === undefined) this.byNode.set(node, (keys = new Map()))
    keys.set(key, Math.max(version, keys.get(key) ?? 0))
  }

  /** What a node has; 0 for nothing. */
  of(node: Service, key: number): number {
    return this.byNode.get(node)?.get(key) ?? 0
  }

  /** Its caller knows that a write is done. */
  acknowledge(key: number, version: number): void {
    this.answered.set(key, Math.max(version, this.acknowledged(key)))
  }

  /** The latest write that is known to be done. */
  acknowledged(key: number): number {
    return this.answered.get(key) ?? 0
  }
}
