import { type Occupied, onCount } from './service.ts'

const trees = new WeakMap<Occupied, LeastLoaded>()

/**
 * A tournament tree over the numbers of jobs in some parts. Each node has the least number below it, and how many parts have that
 * number. Balancers with the same parts share one tree. Invariant: a part is in at most one tree, which is then valid.
 */
export class LeastLoaded {
  /** False once a tree of other parts has taken one of these. */
  isValid = true
  private readonly parts: readonly Occupied[]
  private readonly firstLeaf: number
  private readonly least: Float64Array
  private readonly ties: Int32Array

  /** @param parts at least two, all different */
  static of(parts: readonly Occupied[]): LeastLoaded {
    const tree = trees.get(parts[0]!)
    const isSame = tree?.parts.length === parts.length && tree.parts.every((part, i) => part === parts[i])
    return isSame ? tree : new LeastLoaded(parts)
  }

  private constructor(parts: readonly Occupied[]) {
    this.parts = parts
    this.firstLeaf = 1 << (32 - Math.clz32(parts.length - 1))
    this.least = new Float64Array(2 * this.firstLeaf).fill(Infinity)
    this.ties = new Int32Array(2 * this.firstLeaf).fill(1)
    for (const part of parts) trees.get(part)?.release()
    for (const [i, part] of parts.entries()) {
      trees.set(part, this)
      part[onCount] = (jobs) => this.set(this.firstLeaf + i, jobs)
      this.least[this.firstLeaf + i] = part.inside
    }
    for (let node = this.firstLeaf - 1; node > 0; node--) this.join(node)
  }

  /** The number of parts with the fewest jobs. */
  get tied(): number {
    return this.ties[1]!
  }

  /** The index of one of those parts. @param skipped how many of them come before it */
  indexOf(skipped: number): number {
    const { least, ties, firstLeaf } = this
    let node = 1
    while (node < firstLeaf) {
      node *= 2
      const onLeft = least[node] === least[1] ? ties[node]! : 0
      if (skipped < onLeft) continue
      skipped -= onLeft
      node++
    }
    return node - firstLeaf
  }

  private set(leaf: number, jobs: number): void {
    this.least[leaf] = jobs
    for (let node = leaf >> 1; node > 0; node >>= 1) this.join(node)
  }

  private join(node: number): void {
    const { least, ties } = this
    const left = least[2 * node]!
    const right = least[2 * node + 1]!
    least[node] = Math.min(left, right)
    ties[node] = (left <= right ? ties[2 * node]! : 0) + (right <= left ? ties[2 * node + 1]! : 0)
  }

  private release(): void {
    this.isValid = false
    for (const part of this.parts) {
      trees.delete(part)
      part[onCount] = undefined
    }
  }
}
