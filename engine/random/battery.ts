/**
 * Feeds the streams to a public battery of tests, as 32-bit words on standard output until the reader has had enough:
 *
 *     node build/engine/random/battery.js interleaved | dieharder -g 200 -d 0
 *
 * The arguments are a way of taking words from the streams, see `sources`, and a seed. Verdicts: bench/README.md.
 */
import { RandomStream } from './stream.ts'

/** Words handed over at a time. */
const BLOCK = 65_536
/** Streams that take turns, as those of a model with a thousand peers do. */
const STREAMS = 1000

const TWO_21 = 2_097_152
const TWO_32 = 4_294_967_296

/** One uniform of each of a thousand streams in turn. */
function inTurn(create: (i: number) => RandomStream): () => number {
  const streams = Array.from({ length: STREAMS }, (_, i) => create(i))
  let turn = 0
  return () => streams[(turn = (turn + 1) % STREAMS)]!.uniform01()
}

/** How words are taken from streams of a seed; each returns one uniform after the other. */
const sources: Record<string, (seed: string) => () => number> = {
  /** The 32 leading bits of the successive uniforms of one stream. */
  single: (seed) => {
    const stream = new RandomStream(seed, 'service')
    return () => stream.uniform01()
  },
  /** The 32 trailing bits of the 53. */
  trailing: (seed) => {
    const stream = new RandomStream(seed, 'service')
    return () => (stream.uniform01() * TWO_21) % 1
  },
  /** Streams whose names differ in a digit. */
  interleaved: (seed) => inTurn((i) => new RandomStream(seed, `peer-${i}`)),
  /** One stream in successive replications. */
  replications: (seed) => inTurn((i) => new RandomStream(`${seed}/${i}`, 'service')),
  /** The first two uniforms of a new stream each time. */
  fresh: (seed) => {
    let created = 0
    let stream: RandomStream | undefined
    return () => {
      const last = stream
      stream = last === undefined ? new RandomStream(seed, `customer-${created++}`) : undefined
      return (last ?? stream!).uniform01()
    }
  },
}

const [, , source = '', seed = 'battery'] = process.argv
const make = sources[source]
if (make === undefined) {
  process.stderr.write(`usage: battery <${Object.keys(sources).join(' | ')}> [seed]\n`)
  process.exit(1)
}
const next = make(seed)
// The reader closes the pipe when it has had enough.
process.stdout.on('error', () => process.exit(0))

function write(): void {
  for (;;) {
    const words = new Uint32Array(BLOCK)
    for (let i = 0; i < BLOCK; i++) words[i] = next() * TWO_32
    if (!process.stdout.write(new Uint8Array(words.buffer))) break
  }
  process.stdout.once('drain', write)
}
write()
