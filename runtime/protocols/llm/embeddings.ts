import { keyOf } from '../../network/message.ts'
import type { Api } from './api.ts'
import { inputsOf, promptOf } from './chat.ts'
import { mixed } from './filler.ts'
import { openai } from './providers.ts'

/** Of text-embedding-3-small. */
const usualDimensions = 1536
const mostDimensions = 16_384

/** A vector of length 1 that depends only on the input. Those of different inputs are nearly orthogonal. */
function vectorOf(input: unknown, dimensions: number): Float32Array {
  const [seed, size] = [keyOf(String(input)), 1 / Math.sqrt(dimensions)]
  const vector = new Float32Array(dimensions)
  for (let i = 0; i < dimensions; i++) vector[i] = mixed(seed, i) & 1 ? size : -size
  return vector
}

export const embeddings: Api = {
  path: '/embeddings',
  provider: openai,
  work: 'reads',
  read: ({ model, input }) => (input === undefined ? undefined : { prompt: promptOf(model, input) }),
  write({ request: { model, input, dimensions, encoding_format: format }, prompt }) {
    const length = Number(dimensions) >= 1 ? Math.min(Math.floor(Number(dimensions)), mostDimensions) : usualDimensions
    const data = inputsOf(input).map((one, index) => {
      const vector = vectorOf(one, length)
      const embedding = format === 'base64' ? Buffer.from(vector.buffer).toString('base64') : Array.from(vector)
      return { object: 'embedding', index, embedding }
    })
    return { object: 'list', data, model, usage: { prompt_tokens: prompt, total_tokens: prompt } }
  },
}
