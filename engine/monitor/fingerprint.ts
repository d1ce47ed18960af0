const buffer = new Float64Array(1)
const words = new Int32Array(buffer.buffer)
buffer[0] = 1
/** Index of the word with sign and exponent: 1.0 has a zero low word, so this also tells the byte order. */
const HIGH = words[1] === 0 ? 0 : 1
const LOW = 1 - HIGH

/**
 * What a fingerprint hashes: the time of each event, its sequence number, its label (as in a trace), every random
 * number drawn, the responses of the run. More ingredients detect more kinds of change: times alone do not detect no-op
 * events added at existing instants, or a different scheduling order.
 */
export type Ingredient = 'time' | 'order' | 'label' | 'draws' | 'responses'

/** The usual ones, which suffice to tell two trajectories apart. */
export const usualIngredients: readonly Ingredient[] = ['time', 'order']

/**
 * A 64-bit running hash of a trajectory: equal fingerprints mean (barring a collision, probability 2^-64) that the same
 * events happened at the same times, to the last bit, in the same order. Integer arithmetic on the bits of the numbers
 * only, so the same on every machine. Not cryptographic: it guards against accidents.
 *
 * Two lanes of 32 bits, each multiplied by an odd constant and rotated for every word of input, and crossed at every
 * event so that neither lane can cancel alone.
 */
export class Fingerprint {
  private readonly lanes = new Int32Array([0x243f6a88, 0x85a308d3])

  /**
   * Adds one event to the hash.
   * @param time simulated time in seconds; -0 counts as 0.
   * @param tag an integer that distinguishes simultaneous events; only its lowest 32 bits count.
   */
  add(time: number, tag: number): void {
    buffer[0] = time + 0
    const lanes = this.lanes
    let a = (lanes[0] as number) ^ (words[LOW] as number)
    let b = (lanes[1] as number) ^ (words[HIGH] as number)
    a = Math.imul((a << 13) | (a >>> 19), 0x9e3779b1) ^ tag
    b = Math.imul((b << 17) | (b >>> 15), 0x85ebca77) + a
    lanes[0] = Math.imul((a << 11) | (a >>> 21), 0xc2b2ae3d) + b
    lanes[1] = b ^ (b >>> 15)
  }

  /** Adds a number, such as a response. All NaNs hash alike, since JavaScript does not specify their bits. */
  addNumber(x: number): void {
    if (x === x) this.add(x, 0)
    else this.add(0, 0x7ff80000)
  }

  /** Adds a string, such as the label of an event. */
  addText(text: string): void {
    for (let i = 0; i < text.length; i++) this.add(0, text.charCodeAt(i))
    // The length keeps "a" then "b" apart from "ab".
    this.add(1, text.length)
  }

  /** @internal 53 of its bits, which cost less to read than `hex`. */
  get short(): number {
    return (this.lanes[0]! >>> 11) * 4_294_967_296 + (this.lanes[1]! >>> 0)
  }

  /** The fingerprint so far as 16 hexadecimal digits. */
  hex(): string {
    const [a, b] = this.lanes as unknown as [number, number]
    const high = mixBits(a ^ Math.imul(b, 0x27d4eb2f))
    const low = mixBits(b ^ Math.imul(high, 0x165667b1))
    return (high >>> 0).toString(16).padStart(8, '0') + (low >>> 0).toString(16).padStart(8, '0')
  }
}

/**
 * Bijective mixing of 32 bits: every input bit reaches every output bit.
 * @source Appleby, MurmurHash3_x86_32: fmix32.
 */
export function mixBits(h: number): number {
  let x = Math.imul(h ^ (h >>> 16), 0x85ebca6b)
  x = Math.imul(x ^ (x >>> 13), 0xc2b2ae35)
  return x ^ (x >>> 16)
}
