/**
 * The requests of a source that have not ended, counted by when they were sent. It keeps no request, since a long queue stores
 * them as numbers. The run so far is divided into equal bins, which are merged in pairs whenever its length has doubled.
 */
const bins = 1024

/** The rounding error of a time, in bins. */
const rounding = 1e-6

export class OpenRequests {
  private readonly counts = new Int32Array(bins)
  /** A power of two, so that merging moves no request to another bin than its time says. */
  private binsPerSecond = 1 << 14

  add(sentAt: number): void {
    while (sentAt * this.binsPerSecond >= bins) this.merge()
    this.counts[(sentAt * this.binsPerSecond) | 0]!++
  }

  /** @returns false if no request was sent at about that time */
  remove(sentAt: number): boolean {
    const bin = (sentAt * this.binsPerSecond) | 0
    return this.take(bin) || this.takeBeside(bin, sentAt * this.binsPerSecond - bin)
  }

  private take(bin: number): boolean {
    if (!(this.counts[bin]! > 0)) return false
    this.counts[bin]!--
    return true
  }

  /** A time that a model has computed may be rounded across the edge of its bin. */
  private takeBeside(bin: number, placeInBin: number): boolean {
    return (placeInBin < rounding && this.take(bin - 1)) || (placeInBin > 1 - rounding && this.take(bin + 1))
  }

  /** How many were sent between two times, each rounded down to its bin. */
  sentBetween(from: number, until: number): number {
    const end = Math.min(bins, Math.floor(until * this.binsPerSecond))
    let sum = 0
    for (let bin = Math.max(0, Math.floor(from * this.binsPerSecond)); bin < end; bin++) sum += this.counts[bin]!
    return sum
  }

  /** How many have each age, which is rounded down to the end of their bin, s. */
  ages(now: number): { age: number; count: number }[] {
    const found = []
    for (let bin = 0; bin < bins; bin++) {
      const count = this.counts[bin]!
      if (count > 0) found.push({ age: Math.max(0, now - (bin + 1) / this.binsPerSecond), count })
    }
    return found
  }

  /** When the oldest was sent, rounded down to its bin; Infinity without any. */
  get since(): number {
    for (let bin = 0; bin < bins; bin++) if (this.counts[bin]! > 0) return bin / this.binsPerSecond
    return Infinity
  }

  private merge(): void {
    const { counts } = this
    for (let i = 0; i < bins / 2; i++) counts[i] = counts[2 * i]! + counts[2 * i + 1]!
    counts.fill(0, bins / 2)
    this.binsPerSecond /= 2
  }
}
