/** What the speed of a model depends on, from its model card and its config.json. */
export interface Architecture {
  readonly name: string
  readonly parameters: number
  /** Of a weight: 2 for BF16, 1 for FP8. Activations and the KV cache have 2. */
  readonly bytes: 1 | 2
  readonly layers: number
  readonly hiddenSize: number
  readonly heads: number
  readonly kvHeads: number
  readonly headSize: number
  readonly maxContext: number
  /** Of a mixture of experts: the parameters in routed experts, and the fraction of those that a token uses. */
  readonly experts?: { readonly parameters: number; readonly share: number }
}

export const llama70b: Architecture = {
  name: 'Llama 3.1 70B',
  parameters: 70.6e9,
  bytes: 2,
  layers: 80,
  hiddenSize: 8192,
  heads: 64,
  kvHeads: 8,
  headSize: 128,
  maxContext: 131_072,
}

export const llamaScout: Architecture = {
  name: 'Llama 4 Scout in FP8',
  parameters: 109e9,
  bytes: 1,
  layers: 48,
  hiddenSize: 5120,
  heads: 40,
  kvHeads: 8,
  headSize: 128,
  maxContext: 10_485_760,
  // Each layer has 16 experts of three matrices.
  experts: { parameters: 48 * 16 * 3 * 5120 * 8192, share: 1 / 16 },
}

export const mistralNemo: Architecture = {
  name: 'Mistral NeMo 12B',
  parameters: 12.2e9,
  bytes: 2,
  layers: 40,
  hiddenSize: 5120,
  heads: 32,
  kvHeads: 8,
  headSize: 128,
  maxContext: 131_072,
}

export const qwen7b: Architecture = {
  name: 'Qwen2.5 7B',
  parameters: 7.6e9,
  bytes: 2,
  layers: 28,
  hiddenSize: 3584,
  heads: 28,
  kvHeads: 4,
  headSize: 128,
  maxContext: 32_768,
}

const gibibyte = 1024 * 1024 * 1024

/**
 * Bytes, bytes per second, and dense BF16 operations per second; FP8 has twice as many. `link` is NVLink in one direction.
 * @source NVIDIA's figures for the H100 SXM, as listed at https://glennklockwood.com/garden/processors/h100
 */
const h100 = { memory: 80 * gibibyte, bandwidth: 3.35e12, operations: 989e12, link: 450e9 }

/** Round figures: the fractions of the peaks that kernels reach, vLLM's gpu_memory_utilization, and the bytes that a GPU needs for activations. */
const assumed = { bandwidth: 0.85, operations: 0.7, memory: 0.9, reserve: 3 * gibibyte }

/** The constants of a server that follow from data sheets, in seconds and tokens. */
export interface Derived {
  /** To read the weights that every step needs: the larger part of `stepTime`. */
  readonly weightTime: number
  /** To compute one token and to exchange its activations between the GPUs: `decodeTime` and `prefillTime`. */
  readonly tokenTime: number
  readonly contextTime: number
  readonly attentionTime: number
  readonly expertTime: number
  readonly cacheTokens: number
}

/** The constants of a model on H100 GPUs with tensor parallelism. docs/accuracy.md gives the formulas in words. */
export function derive(model: Architecture, gpus: number): Derived {
  const { parameters, bytes, layers, hiddenSize, heads, kvHeads, headSize } = model
  const { experts = { parameters: 0, share: 1 } } = model
  const bandwidth = gpus * h100.bandwidth * assumed.bandwidth
  const operations = gpus * h100.operations * assumed.operations
  const common = parameters - experts.parameters
  const active = common + experts.parameters * experts.share
  const kvBytes = 4 * layers * kvHeads * headSize
  // Two all-reduces a layer; in each a GPU sends 2 (n - 1) / n times the activations, of 2 bytes each.
  const exchanged = (8 * layers * hiddenSize * (gpus - 1)) / gpus
  const free = gpus * (h100.memory * assumed.memory - assumed.reserve) - parameters * bytes
  return {
    weightTime: (common * bytes) / bandwidth,
    tokenTime: (2 * active) / (operations * (2 / bytes)) + exchanged / h100.link,
    contextTime: kvBytes / bandwidth,
    attentionTime: (4 * layers * heads * headSize) / operations,
    expertTime: (experts.parameters * bytes) / bandwidth,
    cacheTokens: 1000 * Math.floor(free / kvBytes / 1000),
  }
}
