import { RandomStream } from '../../../engine/index.ts'

/** Where a stream takes its uniforms from. */
export interface Uniforms {
  uniform01(): number
}

/**
 * The one source of random numbers of a path. Paths share no random numbers with other designs, so all their streams can
 * draw from it, and one new seed changes them all, also those made later. Seeding it needs no hash.
 * @source Doty-Humphrey, PractRand: the small fast counting generator sfc32, with its 12 rounds of seeding.
 */
export class PathGenerator implements Uniforms {
  private a = 0
  private b = 0
  private c = 0
  private counter = 0

  /** @param seed a multiple of 2^-53 in [0, 1) */
  reseed(seed: number): void {
    this.a = 0
    this.b = (seed * 9_007_199_254_740_992) | 0
    this.c = (seed * 2_097_152) | 0
    this.counter = 1
    for (let i = 0; i < 12; i++) this.next()
  }

  /** A multiple of 2^-53 in [0, 1), as that of a stream. */
  uniform01(): number {
    return ((this.next() >>> 5) * 67_108_864 + (this.next() >>> 6)) * 1.1102230246251565e-16
  }

  private next(): number {
    const { a, b, c } = this
    const result = (a + b + this.counter) | 0
    this.counter = (this.counter + 1) | 0
    this.a = b ^ (b >>> 9)
    this.b = (c + (c << 3)) | 0
    this.c = (((c << 21) | (c >>> 11)) + result) | 0
    return result
  }
}

/** The samplers of the engine, on uniforms from elsewhere. */
export class FedStream extends RandomStream {
  private readonly uniforms: Uniforms

  constructor(seed: string, name: string, uniforms: Uniforms) {
    super(seed, name)
    this.uniforms = uniforms
  }

  protected override seedGenerator(): void {}

  override uniform01(): number {
    return this.uniforms.uniform01()
  }
}
