import { RandomStream } from '../../../engine/index.ts'

/** Random numbers that depend only on a request, so that all its calls draw the same quantile of their distributions. */
export class RequestStream extends RandomStream {
  private readonly salt = Math.floor(super.uniform01() * 4_294_967_296)
  private position = 0

  /** Begins the numbers of a request again. */
  of(request: number): this {
    this.position = mix(request ^ this.salt)
    return this
  }

  override uniform01(): number {
    return (mix((this.position += 0x9e3779b9)) + 0.5) / 4_294_967_296
  }
}

/** @source The finaliser of MurmurHash3 */
function mix(value: number): number {
  const once = Math.imul(value ^ (value >>> 16), 0x85ebca6b)
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35)
  return (twice ^ (twice >>> 16)) >>> 0
}
